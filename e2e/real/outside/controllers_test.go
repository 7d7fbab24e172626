//go:build real

package outside

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// provideVolumes stands in for the EBS driver. A volume stays in the emulator unless a drain releases it.
func (w *workload) provideVolumes(ctx context.Context) error {
	api := w.kube.CoreV1().PersistentVolumes()
	claims, errClaims := w.kube.CoreV1().PersistentVolumeClaims("").List(ctx, metav1.ListOptions{})
	volumes, err := api.List(ctx, metav1.ListOptions{})
	if err = errors.Join(err, errClaims); err != nil {
		return err
	}
	for _, v := range volumes.Items {
		if v.Status.Phase == corev1.VolumeReleased && v.DeletionTimestamp == nil {
			err = errors.Join(err, aws(ctx, "ec2/delete_volume", fields{"VolumeId": v.Spec.CSI.VolumeHandle}, nil), api.Delete(ctx, v.Name, metav1.DeleteOptions{}))
		}
	}
	for _, claim := range claims.Items {
		name := "pvc-" + string(claim.UID)
		if claim.Spec.VolumeName != "" || slices.ContainsFunc(volumes.Items, func(v corev1.PersistentVolume) bool { return v.Name == name }) {
			continue
		}
		var disk struct{ VolumeID string }
		errDisk := aws(ctx, "ec2/create_volume", fields{"AvailabilityZone": "eu-west-1a", "Size": 1}, &disk)
		_, errVolume := api.Create(ctx, &corev1.PersistentVolume{
			ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: map[string]string{"pv.kubernetes.io/provisioned-by": "ebs.csi.aws.com"}},
			Spec: corev1.PersistentVolumeSpec{
				Capacity: claim.Spec.Resources.Requests, AccessModes: claim.Spec.AccessModes, StorageClassName: *claim.Spec.StorageClassName,
				ClaimRef:                      &corev1.ObjectReference{APIVersion: "v1", Kind: "PersistentVolumeClaim", Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID},
				PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimDelete,
				PersistentVolumeSource:        corev1.PersistentVolumeSource{CSI: &corev1.CSIPersistentVolumeSource{Driver: "ebs.csi.aws.com", VolumeHandle: disk.VolumeID}},
			},
		}, metav1.CreateOptions{FieldManager: "csi-provisioner"})
		err = errors.Join(err, errDisk, errVolume)
	}
	return err
}

// provideBalancers stands in for the cloud controller manager.
func (w *workload) provideBalancers(ctx context.Context) error {
	// Without a security group, the emulator creates one and never deletes it. The first is that of the default VPC.
	var existing struct{ SecurityGroups []struct{ GroupID string } }
	services, err := w.kube.CoreV1().Services("").List(ctx, metav1.ListOptions{})
	if err = errors.Join(err, aws(ctx, "ec2/describe_security_groups", fields{}, &existing)); err != nil {
		return err
	}
	for _, s := range services.Items {
		method, arguments := "elb/delete_load_balancer", fields{"LoadBalancerName": "a" + string(s.UID[:8])}
		switch {
		case s.DeletionTimestamp != nil:
			s.Finalizers = nil
		case s.Spec.Type == corev1.ServiceTypeLoadBalancer && len(s.Finalizers) == 0:
			s.Finalizers, method = []string{"service.kubernetes.io/load-balancer-cleanup"}, "elb/create_load_balancer"
			arguments["Listeners"], arguments["AvailabilityZones"] = []fields{{"Protocol": "TCP", "LoadBalancerPort": 80, "InstancePort": 80}}, []string{"eu-west-1a"}
			arguments["SecurityGroups"] = []string{existing.SecurityGroups[0].GroupID}
		default:
			continue
		}
		_, failed := w.kube.CoreV1().Services(s.Namespace).Update(ctx, &s, metav1.UpdateOptions{FieldManager: "cloud-controller-manager"})
		if failed == nil {
			failed = aws(ctx, method, arguments, nil)
		}
		err = errors.Join(err, failed)
	}
	return err
}
