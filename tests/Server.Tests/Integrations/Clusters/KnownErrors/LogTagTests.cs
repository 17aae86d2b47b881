using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class LogTagTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 14, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Every_tag_has_one_definition() =>
        Assert.Equal(Enum.GetValues<LogTag>(), TagDefinitions.All.Select(definition => definition.Tag).Order());

    [Fact]
    public void Every_pattern_is_valid_and_has_literals_for_the_filter() =>
        Assert.All(TagDefinitions.All.SelectMany(LogTagger.CreatePatterns), pattern =>
        {
            Assert.DoesNotMatch(pattern.Regex, "");
            Assert.True(pattern.Literals.Count > 0 && pattern.Literals.All(text => text.Length >= 3), pattern.Text);
        });

    [Fact]
    public void The_sample_of_a_known_error_gets_the_tags_that_list_the_error() =>
        Assert.Empty(
            from definition in TagDefinitions.All
            from entry in ErrorCatalog.BuiltIn.Entries
            where definition.Errors.Contains(entry.Id)
            where !entry.Sample.Split('\n').Any(line => LogTagger.Tag(line).Has(definition.Tag))
            select $"{entry.Id}: {definition.Tag}"
        );

    [Theory]
    [InlineData("systemd[1]: Started 104.scope.", nameof(LogTag.GuestStarted), 104, null)]
    [InlineData(
        "systemd[1]: pve-container@200.service: Deactivated successfully.",
        nameof(LogTag.GuestStopped),
        200,
        null
    )]
    [InlineData(
        "kernel: [ 12.345678] oom-kill:constraint=CONSTRAINT_NONE,cpuset=105.scope,task_memcg=/qemu.slice/104.scope,task=kvm,pid=7,uid=0",
        nameof(LogTag.OutOfMemoryKill),
        104,
        null
    )]
    [InlineData("kernel: critical medium error, dev sdb, sector 9", nameof(LogTag.DiskError), null, "sdb")]
    [InlineData("kernel: e1000e 0000:00:1f.6 eno1: NIC Link is Down", nameof(LogTag.LinkDown), null, "eno1")]
    [InlineData("kernel: igc 0000:02:00.0 lan0: NIC Link is Down", nameof(LogTag.LinkDown), null, "lan0")]
    [InlineData("kernel: igc 0000:02:00.0 lan0: NIC Link is Up 2500 Mbps", nameof(LogTag.LinkUp), null, "lan0")]
    [InlineData("kernel: usb 1-4: USB disconnect, device number 3", nameof(LogTag.UsbDisconnected), null, "1-4")]
    [InlineData(
        "kernel: usb 1-4: New USB device found, idVendor=1a86, idProduct=7523",
        nameof(LogTag.UsbConnected),
        null,
        "1-4"
    )]
    [InlineData(
        "systemd-pstore[411]: PStore dmesg-efi-1 moved to /var/lib/systemd/pstore/1",
        nameof(LogTag.CrashDump),
        null,
        null
    )]
    [InlineData(
        "systemd-logind[790]: reboot requested from client PID 9 ('reboot') (unit session-4.scope)...",
        nameof(LogTag.ShutdownBySession),
        null,
        null
    )]
    public void An_entry_is_tagged_with_its_event_guest_and_device(string line, string tag, int? vmid, string? device)
    {
        var tags = Parse(line).Tags;

        Assert.True(tags.Has(Enum.Parse<LogTag>(tag)));
        Assert.Equal((vmid, device), (tags.Vmid, tags.Device));
    }

    [Theory]
    [InlineData("pvedaemon[1200]: <root@pam> successful auth for user 'root@pam'")]
    [InlineData("systemd[1]: session-104.scope: Deactivated successfully.")]
    [InlineData("sshd[900]: Invalid user No space left on device from 192.0.2.7 port 4000")]
    [InlineData("Backup Agent[12]: started")]
    public void Routine_lines_and_remote_text_get_no_tags(string line) => Assert.Same(LogTags.None, Parse(line).Tags);

    private static JournalEntry Parse(string line) =>
        Assert.Single(JournalEntry.Parse("pve1", [$"Mar 14 11:59:00 pve1 {line}"], Now));
}
