name: storage drivers
source: the documentation of each driver
# Drivers that can also store data in the cluster, such as Ceph, are not listed, because a volume does not show where the
# servers run.
fileServerDrivers: {nfs.csi.k8s.io: server, smb.csi.k8s.io: source}
externalDrivers:
  - ebs.csi.aws.com
  - ebs.csi.eks.amazonaws.com
  - efs.csi.aws.com
  - fsx.csi.aws.com
  - fsx.openzfs.csi.aws.com
  - s3.csi.aws.com
  - pd.csi.storage.gke.io
  - filestore.csi.storage.gke.io
  - com.google.csi.filestore
  - gcsfuse.csi.storage.gke.io
  - disk.csi.azure.com
  - file.csi.azure.com
  - blob.csi.azure.com
  - csi.vsphere.vmware.com
  - csi.nutanix.com
  - csi.ovirt.org
  - csi.proxmox.sinextra.dev
  - cinder.csi.openstack.org
  - manila.csi.openstack.org
  - dobs.csi.digitalocean.com
  - csi.hetzner.cloud
  - linodebs.csi.linode.com
  - block.csi.vultr.com
  - csi.scaleway.com
  - csi.exoscale.com
  - csi.cloudscale.ch
  - csi.civo.com
  - storage.csi.upcloud.com
  - diskplugin.csi.alibabacloud.com
  - nasplugin.csi.alibabacloud.com
  - ossplugin.csi.alibabacloud.com
  - com.tencent.cloud.csi.cbs
  - com.tencent.cloud.csi.cfs
  - com.tencent.cloud.csi.cosfs
  - disk.csi.everest.io
  - vpc.block.csi.ibm.io
  - vpc.file.csi.ibm.io
  - powervs.csi.ibm.com
  - block.csi.ibm.com
  - blockvolume.csi.oraclecloud.com
  - fss.csi.oraclecloud.com
  - csi.trident.netapp.io
  - pure-csi
  - csi.hpe.com
  - csi.huawei.com
  - hspc.csi.hitachi.com
  - infinibox-csi-driver
  - csi.san.synology.com
  - csi-powermax.dellemc.com
  - csi-isilon.dellemc.com
  - csi-powerstore.dellemc.com
  - csi-unity.dellemc.com
  - csi-vxflexos.dellemc.com
