locals {
  node_security_group = aws_eks_cluster.main.vpc_config[0].cluster_security_group_id
}

resource "aws_eks_cluster" "main" {
  name                      = local.name
  version                   = var.kubernetes_version
  role_arn                  = aws_iam_role.role["cluster"].arn
  enabled_cluster_log_types = ["audit"]
  access_config {
    authentication_mode                         = "API"
    bootstrap_cluster_creator_admin_permissions = true
  }
  vpc_config {
    subnet_ids              = aws_subnet.private[*].id
    endpoint_private_access = true
    public_access_cidrs     = var.allowed_cidrs
  }
  depends_on = [aws_iam_role_policy_attachment.managed, aws_cloudwatch_log_group.logs]
}

resource "aws_launch_template" "node" {
  name = local.name
  block_device_mappings {
    device_name = "/dev/xvda"
    ebs {
      volume_size = local.profile.nodes.disk_gb
      volume_type = "gp3"
      encrypted   = true
    }
  }
  # With one hop, pods cannot obtain the node's credentials.
  metadata_options {
    http_tokens                 = "required"
    http_put_response_hop_limit = 1
  }
}

# One group for each zone, because a member can only restart in the zone of its volume.
resource "aws_eks_node_group" "application" {
  count           = local.profile.zones
  cluster_name    = aws_eks_cluster.main.name
  node_group_name = "application-${count.index}"
  node_role_arn   = aws_iam_role.role["node"].arn
  version         = var.kubernetes_version
  subnet_ids      = [local.used_subnets[count.index]]
  capacity_type   = "ON_DEMAND"
  instance_types  = [local.profile.nodes.type]
  launch_template {
    id      = aws_launch_template.node.id
    version = aws_launch_template.node.latest_version
  }
  scaling_config {
    min_size     = local.profile.nodes.count / local.profile.zones
    desired_size = local.profile.nodes.count / local.profile.zones
    max_size     = local.profile.nodes.count / local.profile.zones + 1
  }
  lifecycle {
    precondition {
      condition     = local.profile.nodes.count % local.profile.zones == 0
      error_message = "nodes.count must be a multiple of zones in the profile, but is ${local.profile.nodes.count}."
    }
  }
  depends_on = [aws_route_table_association.private, aws_eks_addon.network]
}

# Only the chart's search Jobs tolerate the taint. The group has no node until it is scaled up for a search.
resource "aws_eks_node_group" "backtest" {
  count           = local.profile.backtest_nodes == null ? 0 : 1
  cluster_name    = aws_eks_cluster.main.name
  node_group_name = "backtest"
  node_role_arn   = aws_iam_role.role["node"].arn
  version         = var.kubernetes_version
  subnet_ids      = local.used_subnets
  capacity_type   = "SPOT"
  instance_types  = [local.profile.backtest_nodes.type]
  labels          = { "lockstep.io/pool" = "backtest" }
  taint {
    key    = "lockstep.io/pool"
    value  = "backtest"
    effect = "NO_SCHEDULE"
  }
  launch_template {
    id      = aws_launch_template.node.id
    version = aws_launch_template.node.latest_version
  }
  scaling_config {
    min_size     = 0
    desired_size = 0
    max_size     = local.profile.backtest_nodes.max_count
  }
  lifecycle {
    ignore_changes = [scaling_config[0].desired_size]
  }
  depends_on = [aws_route_table_association.private, aws_eks_addon.network]
}

# Without this setting, EKS ignores the chart's network policies.
resource "aws_eks_addon" "network" {
  cluster_name                = aws_eks_cluster.main.name
  addon_name                  = "vpc-cni"
  resolve_conflicts_on_create = "OVERWRITE"
  configuration_values        = jsonencode({ enableNetworkPolicy = "true" })
}

resource "aws_eks_addon" "pod_identity" {
  cluster_name = aws_eks_cluster.main.name
  addon_name   = "eks-pod-identity-agent"
}

resource "aws_eks_addon" "volumes" {
  cluster_name = aws_eks_cluster.main.name
  addon_name   = "aws-ebs-csi-driver"
  pod_identity_association {
    role_arn        = aws_iam_role.role["volumes"].arn
    service_account = "ebs-csi-controller-sa"
  }
  depends_on = [aws_eks_node_group.application, aws_eks_addon.pod_identity]
}

resource "aws_ecr_repository" "image" {
  name                 = local.name
  image_tag_mutability = "IMMUTABLE"
  force_delete         = local.profile.ephemeral
}
