using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Assistant.Investigation;

/// <summary>Crash detection, the patrol and the diagnosis get the same line, which guest 200's stop follows.</summary>
public sealed class JournalAgreementTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 14, 12, 0, 0, TimeSpan.Zero);

    /// <summary>The patrol leaves the end of a VM's process to crash detection.</summary>
    [Theory]
    [InlineData(
        "ct",
        "kernel: Out of memory: Killed process 42 (systemd) total-vm:8kB",
        Causes.OutOfMemory,
        "oom-node"
    )]
    [InlineData("vm", "kernel: Out of memory: Killed process 42 (kvm) total-vm:8kB", Causes.OutOfMemory, null)]
    [InlineData("vm", "kernel: Out of memory: Kill process 42 (kvm) score 500", Causes.OutOfMemory, null)]
    [InlineData("vm", "kernel: CPU 0/KVM[42]: segfault at 18 ip 000055d0c1 error 4", Causes.ProcessCrash, null)]
    [InlineData("vm", "QEMU[42]: KVM: entry failed, hardware error 0x80000021", Causes.ProcessCrash, null)]
    public void All_three_know_the_line_that_ended_a_guest(string type, string line, string cause, string? patrolError)
    {
        var journal = CreateJournal(type, line);

        var digest = JournalDigest.Create(journal, new(), null, Now);
        var diagnosis = Diagnose(type, journal);

        Assert.Equal((GuestStopCause.Crashed, journal[0].Text), GuestStopJournal.Analyze(journal, 200));
        Assert.Equal(patrolError, digest.Known.SingleOrDefault()?.Id);
        Assert.Empty(digest.Unknown);
        Assert.Equal(cause, diagnosis.Cause);
        Assert.Contains(diagnosis.Evidence, evidence => evidence.Text == journal[0].Text);
    }

    [Fact]
    public void None_of_them_believes_text_from_a_remote_client()
    {
        var journal = CreateJournal(
            "vm",
            "sshd[9]: Invalid user : Out of memory: Killed process 42 (systemd) from 192.0.2.7"
        );

        Assert.Equal(GuestStopCause.ShutDownFromInside, GuestStopJournal.Analyze(journal, 200).Cause);
        Assert.Empty(JournalDigest.Create(journal, new(), null, Now).Known);
        Assert.NotEqual(Causes.OutOfMemory, Diagnose("vm", journal).Cause);
    }

    private static List<JournalEntry> CreateJournal(string type, string line)
    {
        var unit = type is "vm" ? "200.scope" : "pve-container@200.service";
        string[] lines =
        [
            $"Mar 14 11:59:00 pve1 {line}",
            $"Mar 14 11:59:01 pve1 systemd[1]: {unit}: Deactivated successfully.",
        ];
        return JournalEntry.Parse("pve1", lines, Now);
    }

    private static DiagnosisResult Diagnose(string type, List<JournalEntry> journal)
    {
        const string Target = "guest/200";
        var facts = new FaultFacts
        {
            Nodes = [new() { Name = "pve1", Journal = journal }],
            Guests =
            [
                new()
                {
                    Vmid = 200,
                    Name = "wiki",
                    Node = "pve1",
                    Type = type,
                    Status = "stopped",
                },
            ],
        };
        return DiagnosisEngine.Diagnose(
            "lab",
            Target,
            FaultLocator.Locate(facts, new(), Target, Symptom.Stopped, Now),
            []
        );
    }
}
