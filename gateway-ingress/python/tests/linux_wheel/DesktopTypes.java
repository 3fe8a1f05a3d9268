import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.beans.PropertyChangeEvent;
import java.beans.PropertyChangeListener;

/** The jar check rejects calls into java.desktop, but admits its types. The JVM must then be able to load them. */
public final class DesktopTypes implements PortfolioStrategy, PropertyChangeListener {
    public DesktopTypes(Portfolio portfolio) {
        portfolio.timeframe("1h", 1);
    }

    @Override
    public void onBar(Bars bars) {
        final Object value = bars;
        if (!(value instanceof java.awt.Component) && bars.instrument().isFlat()) {
            bars.instrument().targetWeight(0.1);
        }
    }

    @Override
    public void propertyChange(PropertyChangeEvent event) {}
}
