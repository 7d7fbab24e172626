package subprocess

import (
	"fmt"
	"os"
	"syscall"
)

// executable returns the running program, even if its file was replaced or deleted since.
func executable() (string, error) { return "/proc/self/exe", nil }

// limitGrowth makes the kernel refuse more than that many bytes of new address space. This also stops
// a single large allocation. RLIMIT_DATA would not: it lets Go map any space that it has reserved.
func limitGrowth(bytes int64) error {
	statm, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		return err
	}
	var pages uint64
	if _, err := fmt.Sscan(string(statm), &pages); err != nil {
		return err
	}
	var limit syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_AS, &limit); err != nil {
		return err
	}
	limit.Cur = min(limit.Cur, pages*uint64(os.Getpagesize())+uint64(bytes))
	return syscall.Setrlimit(syscall.RLIMIT_AS, &limit)
}
