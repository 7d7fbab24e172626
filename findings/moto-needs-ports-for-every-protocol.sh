#!/usr/bin/env bash
# Expected: a security group rule for a protocol without ports needs no ports, as the EC2 API
# documents. The AWS provider of Cluster API sends such a rule by default, for Calico's IP-in-IP.
#
# Actual: moto raises a TypeError, which its server turns into status 500, so no cluster becomes
# ready. It accepts the same rule with the ports -1.
#
# Seen in moto 5.1.22. Needs micromamba.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
micromamba create -q -y -p "$dir/env" --override-channels -c conda-forge moto=5.1.22 >/dev/null

seen=$("$dir/env/bin/python" - <<'PYTHON'
import boto3
from moto import mock_aws

with mock_aws():
    ec2 = boto3.client("ec2", "eu-west-1")
    for ports in ({}, {"FromPort": -1, "ToPort": -1}):
        group = ec2.create_security_group(GroupName=f"nodes{len(ports)}", Description="nodes")["GroupId"]
        rule = {"IpProtocol": "4", "IpRanges": [{"CidrIp": "10.0.0.0/16"}], **ports}
        try:
            ec2.authorize_security_group_ingress(GroupId=group, IpPermissions=[rule])
            print("accepted", end=" ")
        except Exception as error:
            print(type(error).__name__, end=" ")
PYTHON
)
echo "without ports, and with the ports -1: $seen"
[[ $seen == "TypeError accepted " ]] || { echo "FAILED: the behavior has changed" >&2 && exit 1; }
