"""Serves moto 5.1.22 on loopback, one call at a time, with two corrections and some routes for the tests.

/test/call/SERVICE/METHOD calls the emulator with the JSON of the request as arguments.
/test/inventory lists all resources with their tags.
/test/quota makes RunInstances fail or succeed, as the JSON of the request is true or false.
"""
import io
import json
import logging
import re
import sys
import threading
from urllib.parse import parse_qsl, urlencode

import boto3
from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app
from werkzeug.serving import run_simple
from werkzeug.wrappers import Request, Response

PORT, REGION = int(sys.argv[1]), "eu-west-1"
moto, turn, state = DomainDispatcherApplication(create_backend_app), threading.Lock(), {"quota": False}
clients = {
    name: boto3.client(name, REGION, endpoint_url=f"http://127.0.0.1:{PORT}", aws_access_key_id="test", aws_secret_access_key="test")
    for name in ("ec2", "elb", "elbv2", "iam", "secretsmanager")
}

# The service, the call, the list in its answer, and the field that names a resource.
RESOURCES = [
    ("ec2", "describe_vpcs", "Vpcs", "VpcId"),
    ("ec2", "describe_subnets", "Subnets", "SubnetId"),
    ("ec2", "describe_security_groups", "SecurityGroups", "GroupId"),
    ("ec2", "describe_internet_gateways", "InternetGateways", "InternetGatewayId"),
    ("ec2", "describe_nat_gateways", "NatGateways", "NatGatewayId"),
    ("ec2", "describe_addresses", "Addresses", "AllocationId"),
    ("ec2", "describe_route_tables", "RouteTables", "RouteTableId"),
    ("ec2", "describe_volumes", "Volumes", "VolumeId"),
    ("ec2", "describe_instances", "Instances", "InstanceId"),
    ("elb", "describe_load_balancers", "LoadBalancerDescriptions", "DNSName"),
    ("elbv2", "describe_load_balancers", "LoadBalancers", "DNSName"),
    ("elbv2", "describe_target_groups", "TargetGroups", "TargetGroupArn"),
    ("secretsmanager", "list_secrets", "SecretList", "Name"),
]


def inventory():
    found = {}
    for service, method, field, name in RESOURCES:
        answer = getattr(clients[service], method)()
        for part in answer.get("Reservations", [answer]):
            for item in part[field]:
                # AWS, too, lists these for an hour after their deletion.
                if not re.search("terminated|deleted", str(item.get("State"))):
                    found[item[name]] = {tag["Key"]: tag["Value"] for tag in item.get("Tags", [])}
    return found


def for_tests(request, route):
    if route == ["inventory"]:
        return inventory()
    if route == ["quota"]:
        state["quota"] = json.loads(request.data)
        return {}
    return getattr(clients[route[1]], route[2])(**json.loads(request.data))


def refusal(code, message):
    return Response(f"<Response><Errors><Error><Code>{code}</Code><Message>{message}</Message></Error></Errors></Response>", 400)


@Request.application
def application(request):
    body = request.get_data()
    if request.path.startswith("/test/"):
        return Response(json.dumps(for_tests(request, request.path.split("/")[2:]), default=str))
    form = dict(parse_qsl(body.decode(), keep_blank_values=True)) if request.mimetype == "application/x-www-form-urlencoded" else {}
    action = form.get("Action", "")
    if action == "RunInstances" and state["quota"]:
        return refusal("VcpuLimitExceeded", "The quota of vCPUs is used up.")
    # moto fails on a rule without ports, such as the one for IP-in-IP.
    if action.endswith("SecurityGroupIngress"):
        for rule in [key.removesuffix("IpProtocol") for key in form if key.endswith(".IpProtocol")]:
            form.setdefault(rule + "FromPort", "-1")
            form.setdefault(rule + "ToPort", "-1")
        body = urlencode(form).encode()
    with turn:
        answer = Response.from_app(moto, {**request.environ, "wsgi.input": io.BytesIO(body), "CONTENT_LENGTH": str(len(body))}, buffered=True)
    # AWS answers with an empty list for a load balancer without target groups.
    if action == "DescribeTargetGroups" and "LoadBalancerArn" in form and b"TargetGroupNotFound" in answer.data:
        return Response("<DescribeTargetGroupsResponse><DescribeTargetGroupsResult><TargetGroups/></DescribeTargetGroupsResult></DescribeTargetGroupsResponse>")
    return answer


logging.getLogger("werkzeug").setLevel(logging.ERROR)
run_simple("127.0.0.1", PORT, application, threaded=True)
