using Jarvis.Maintenance.Updates;

namespace Jarvis.Server.Tests.Maintenance.Updates;

public sealed class UpkeepOutputTests
{
    private const string Kernels = """
        running 6.8.12-4-pve
        package ii |proxmox-kernel-6.8|13|proxmox-kernel-6.8.12-13-pve-signed | proxmox-kernel-6.8.12-13-pve,
        package ii |proxmox-kernel-helper|100|,
        package ii |proxmox-kernel-6.8.12-13-pve-signed|500000|,
        package ii |proxmox-kernel-6.8.12-11-pve-signed|500000|,
        package ii |proxmox-kernel-6.8.12-9-pve-signed|500000|,
        package ii |proxmox-kernel-6.8.12-4-pve-signed|500000|,
        package ii |proxmox-kernel-6.5.13-6-pve-signed|500000|,
        package ii |pve-kernel-5.15.108-1-pve|400000|,
        package rc |pve-kernel-5.13.19-6-pve|400000|,
        """;

    [Theory]
    [InlineData("", "6.8.12-9-pve 5.15.108-1-pve")]
    [InlineData("pinned 6.8.12-9-pve", "5.15.108-1-pve")]
    [InlineData("pinned GRUB_DEFAULT=\"gnulinux-advanced-x>gnulinux-5.15.108-1-pve-advanced-x\"", "6.8.12-9-pve")]
    [InlineData("package ii |pve-kernel-5.15|13|pve-firmware, pve-kernel-5.15.108-1-pve,", "6.8.12-9-pve")]
    [InlineData("package hi |proxmox-kernel-6.8.4-2-pve|1|,", "6.8.12-9-pve 5.15.108-1-pve")]
    public void Only_kernels_that_nothing_needs_are_old(string record, string expected) =>
        Assert.Equal(
            expected,
            string.Join(' ', InstalledKernels.Parse($"{Kernels}\n{record}\nend\n")!.Old.Select(p => p.Release))
        );

    [Theory]
    [InlineData("free 9000000", false, false)]
    [InlineData("free 0", false, true)]
    [InlineData("journal 0001", true, false)]
    public void The_list_shows_what_would_stop_apt(string record, bool wasInterrupted, bool isRootFull)
    {
        var kernels = InstalledKernels.Parse($"{Kernels}\n{record}\nend\n")!;

        Assert.Equal((wasInterrupted, isRootFull), (kernels.WasInterrupted, kernels.IsRootFull));
    }

    [Fact]
    public void A_list_of_kernels_that_was_cut_off_is_not_used() => Assert.Null(InstalledKernels.Parse(Kernels));

    [Fact]
    public void The_checklist_has_each_failure_and_warning_without_colors()
    {
        var checklist = UpgradeChecklist.Parse(
            "PASS: one\n\e[0m\e[33mWARN: first line\n  second line\n\e[0mINFO: other\n\e[1;31mFAIL: broken\n\e[0m\n= SUMMARY =\n\n"
                + "TOTAL:    3\n\e[32mPASSED:   1\n\e[0mSKIPPED:  0\nWARNINGS: 1\nFAILURES: 1\n"
        )!;

        Assert.Equal(1, checklist.Passed);
        Assert.Equal([(false, "first line second line"), (true, "broken")], checklist.Findings);
    }

    [Theory]
    [InlineData("PASS: one\n")]
    [InlineData("PASS: one\nPASSED:   1\nSKIPPED:  0\nWARNINGS: 0\nFAILURES: 1\n")]
    public void A_checklist_that_is_incomplete_is_no_result(string output) =>
        Assert.Null(UpgradeChecklist.Parse(output));
}
