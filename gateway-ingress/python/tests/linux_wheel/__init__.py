"""What test_linux_wheel.py runs beside the wheel."""
