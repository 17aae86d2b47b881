using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class RebootClassifierTests
{
    private const string Shutdown = "09:55:00 systemd-logind[790]: System is rebooting.";
    private const string Routine = "09:56:00 pmxcfs[1100]: [dcdb] notice: data verification successful";
    private const string LostLock = "09:55:10 pve-ha-lrm[1400]: status change active => lost_agent_lock";
    private const string Kernel = "10:00:05 kernel: Linux version 6.14.8-2-pve (build@proxmox)";

    private static readonly DateTimeOffset Boot = new(2026, 3, 14, 10, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(nameof(RebootKind.Requested), Shutdown, Kernel)]
    [InlineData(nameof(RebootKind.Requested), "09:56:00 systemd-journald[400]: Journal stopped", Kernel)]
    [InlineData(nameof(RebootKind.Requested), LostLock, "09:55:30 systemd[1]: Reached target Reboot.", Kernel)]
    [InlineData(nameof(RebootKind.Fenced), LostLock, Routine, Kernel)]
    [InlineData(nameof(RebootKind.Fenced), "09:56:00 watchdog-mux[900]: client watchdog expired", Kernel)]
    [InlineData(nameof(RebootKind.KernelCrash), "09:56:00 kernel: watchdog: BUG: soft lockup - CPU#2 stuck", Kernel)]
    [InlineData(
        nameof(RebootKind.KernelCrash),
        Routine,
        Kernel,
        "10:00:09 systemd-pstore[500]: PStore dmesg-efi-17001 moved to /var/lib/systemd/pstore/17/dmesg-efi-17001"
    )]
    [InlineData(nameof(RebootKind.AbruptEnd), Routine, Kernel)]
    [InlineData(nameof(RebootKind.AbruptEnd), Routine)]
    [InlineData(nameof(RebootKind.AbruptEnd), "09:55:00 systemd[5120]: Reached target Shutdown.", Kernel)]
    [InlineData(nameof(RebootKind.AbruptEnd), "09:55:00 sshd[77]: Invalid user Kernel panic from 192.0.2.1", Kernel)]
    [InlineData(
        nameof(RebootKind.AbruptEnd),
        "09:50:00 systemd-journald[400]: Journal stopped",
        Routine,
        Routine,
        Kernel
    )]
    [InlineData(
        nameof(RebootKind.AbruptEnd),
        LostLock,
        "09:55:30 pve-ha-lrm[1400]: status change lost_agent_lock => active",
        Kernel
    )]
    [InlineData(nameof(RebootKind.AbruptEnd), "09:50:00 systemd[1]: Shutting down.", "--", Routine, "--", Kernel)]
    [InlineData(nameof(RebootKind.Unknown), Kernel)]
    public void The_end_of_the_previous_boot_decides(string kind, params string[] lines) =>
        Assert.Equal(kind, Classify(lines).Kind.ToString());

    [Theory]
    [InlineData("sudo[9]:     mara : TTY=pts/0 ; USER=root ; COMMAND=/usr/bin/systemctl reboot", "mara, with sudo")]
    [InlineData("CRON[9]: (root) CMD (/sbin/shutdown -r now)", "a cron job of root")]
    [InlineData("systemd-logind[790]: Power key pressed short.", "its power button")]
    [InlineData("upsmon[9]: Executing automatic power-fail shutdown", "the UPS monitor, because of a power failure")]
    [InlineData(
        "systemd-logind[790]: reboot requested from client PID 9 ('systemctl') (unit pvedaemon.service)...",
        "a user of the Proxmox web UI or API"
    )]
    [InlineData("systemd[1]: Reload requested from client PID 9 ('systemctl') (unit session-4.scope)...", null)]
    [InlineData("sudo[9]:     mara : TTY=pts/0 ; USER=root ; COMMAND=/usr/bin/last reboot", null)]
    public void The_requester_is_named_only_if_the_journal_shows_it(string line, string? requester) =>
        Assert.Equal(requester, Classify([$"09:54:59 {line}", Shutdown, Kernel]).RequestedBy);

    [Fact]
    public void A_request_of_Jarvis_explains_only_the_boot_that_follows_it()
    {
        var request = new RebootRequest(Boot.AddMinutes(-15), "rolling_update", "mara");

        Assert.Equal(
            "pve1 was rebooted at the request of Jarvis during a rolling update, for mara.",
            Classify([Kernel], request).Summary
        );
        Assert.Equal(RebootKind.AbruptEnd, Classify([Routine, Kernel], request with { At = Boot.AddHours(-2) }).Kind);
        Assert.Equal(
            RebootKind.AbruptEnd,
            Classify(["09:50:00 kernel: Linux version 6.14.8-2-pve", Routine, Kernel], request).Kind
        );
    }

    private static NodeReboot Classify(string[] lines, params RebootRequest[] requests)
    {
        var journal = lines.Select(line => line is "--" ? "-- Reboot --" : $"Mar 14 {line[..8]} pve1 {line[9..]}");
        return RebootClassifier.Classify("pve1", JournalEntry.Parse("pve1", journal, Boot), Boot, requests)!;
    }
}
