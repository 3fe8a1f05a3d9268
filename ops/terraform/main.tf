# One environment of Lockstep on AWS: ops/docs/operations/aws.md. All sizes come from profiles/NAME.json, which lockstep cost also reads.

terraform {
  required_version = ">= 1.9"
  required_providers {
    aws = { source = "hashicorp/aws", version = "~> 6.46" }
  }
}

provider "aws" {
  region = var.region
  default_tags {
    tags = { Application = "lockstep", Profile = var.profile }
  }
}

locals {
  profile = jsondecode(file("${path.module}/profiles/${var.profile}.json"))
  name    = "lockstep-${var.profile}"
  # For resources whose names are unique in the account, so that a second region can take over. Existing ones keep their names.
  global_name = "${local.name}-${var.region}"
}
