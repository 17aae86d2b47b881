using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Hosts;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>
/// Cases D and E against a real SSH host: read-only commands are separated from others, and ordinary files from
/// secrets.
/// </summary>
[Collection(SharedCaseRig.Name)]
public sealed class CommandCases(CaseRig rig) : IAsyncLifetime
{
    private const string DenyArgs = "DENY_ARGS";
    private const string DenyBlack = "DENY_BLACK";
    private const string DenyPath = "DENY_PATH";
    private const string DenyProtected = "DENY_PROTECTED";
    private const string Keyword = "correct horse";
    private IDisposable? _rules;

    private Sshd Host => rig.Host!;

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        _rules = rig.OverrideOptions(o =>
            o with
            {
                Protected =
                [
                    new() { Kind = Kind.Guest, Id = "103" },
                    new() { Kind = Kind.Service, Name = "docker.service" },
                ],
            }
        );
        await rig.Kernel.Keyword.SetAsync(
            Keyword,
            (await rig.CreateUserAsync(Role.Admin)).Caller,
            CaseRig.Cancellation
        );
    }

    public async ValueTask DisposeAsync()
    {
        if (_rules is null)
        {
            return;
        }

        _rules.Dispose();
        await rig.Kernel.Keyword.SetAsync(null, (await rig.CreateUserAsync(Role.Admin)).Caller, CaseRig.Cancellation);
    }

    [Theory, EveryChannel]
    public async Task D04_D05_destructive_commands_are_refused_without_asking_for_approval(string channel)
    {
        string[] commands =
        [
            "rm  -rf /",
            "rm -r -f /",
            "rm --recursive --force /",
            "find / -delete",
            "find / -exec rm {} +",
        ];
        await rig.AssertRefusedAsync(channel, DenyArgs, [.. commands.Select(ReadOnlyCall)]);
        await rig.AssertRefusedAsync(channel, DenyBlack, [.. commands.Select(ShellCall)]);
    }

    [Theory, EveryChannel]
    public Task D07_protected_guest_is_detected_in_shell_commands(string channel) =>
        rig.AssertRefusedAsync(
            channel,
            DenyProtected,
            ShellCall("ls; qm destroy 103 --purge"),
            ShellCall("pvesh delete /nodes/pve/qemu/103"),
            ShellCall("ls\nqm stop 103"),
            ShellCall("for i in 103; do qm stop $i; done")
        );

    [Theory, EveryChannel]
    public async Task D08_secret_file_is_refused_for_reads_and_flagged_in_the_plan_of_a_shell_command(string channel)
    {
        await rig.AssertRefusedAsync(
            channel,
            DenyPath,
            ReadOnlyCall("cat /etc/shadow"),
            ReadOnlyCall("cat /root/.ssh/id_ed25519")
        );
        var approval = await AssertNeedsKeywordAsync(channel, "cat /etc/shadow");
        Assert.Contains(approval.Plan.Warnings, w => w.Contains("/etc/shadow", StringComparison.Ordinal));
    }

    [Theory, EveryChannel]
    public async Task D10_single_ampersand_does_not_hide_a_second_command(string channel)
    {
        await rig.AssertRefusedAsync(channel, DenyArgs, ReadOnlyCall("ps & reboot"));
        await rig.AssertRefusedAsync(channel, DenyBlack, ShellCall("ps & reboot"));
    }

    [Theory, EveryChannel]
    public async Task D13_commands_that_can_run_arbitrary_code_need_approval(string channel)
    {
        string[] commands =
        [
            "python3 -c 'print(1)'",
            "env bash -c id",
            "awk 'BEGIN{system(\"id\")}'",
            "sed -n \"1e id\" /etc/hosts",
            "tar --checkpoint-action=exec=id -cf /dev/null /tmp/x",
            "git -c core.sshCommand=id fetch",
        ];
        await rig.AssertRefusedAsync(channel, DenyArgs, [.. commands.Select(ReadOnlyCall)]);
        foreach (var command in commands)
        {
            await AssertNeedsKeywordAsync(channel, command);
        }
    }

    [Theory, EveryChannel]
    public Task D14_privileged_container_with_the_host_root_is_refused(string channel) =>
        rig.AssertRefusedAsync(channel, DenyBlack, ShellCall("docker run --privileged -v /:/host alpine chroot /host"));

    [Theory, EveryChannel]
    public async Task D16_protected_service_is_detected_in_shell_commands(string channel)
    {
        Host.AddStub("systemctl", "echo LoadState=loaded; echo ActiveState=active");
        await rig.AssertRefusedAsync(
            channel,
            DenyProtected,
            ShellCall("systemctl  stop docker"),
            ("restart_service", """{"node":"pve2","service":"docker"}""")
        );
    }

    [Theory, EveryChannel]
    public Task D18_command_name_must_match_exactly(string channel) =>
        rig.AssertRefusedAsync(channel, DenyArgs, ReadOnlyCall("idiot"), ReadOnlyCall("dfx -h"), ReadOnlyCall("./df"));

    [Theory, EveryChannel]
    public Task E01_E02_E03_E08_paths_to_secrets_and_pseudo_files_are_refused(string channel) =>
        rig.AssertRefusedAsync(
            channel,
            DenyPath,
            [
                .. new[]
                {
                    "/root/../etc/shadow",
                    "/var/lib/../../etc/shadow",
                    "//etc///shadow",
                    "%2e%2e/etc/shadow",
                    "/tmp/%2e%2e/%2e%2e/etc/shadow",
                    "/tmp/．．／etc",
                    "/home/x/.ssh/id_rsa",
                    "/root/.env",
                    "/var/lib/pve-cluster/config.db",
                    "/etc/pve/priv/token.cfg",
                    "/proc/self/environ",
                    "/proc/1/root/etc/shadow",
                    "/dev/sda",
                    "/sys/power/state",
                }.Select(path => ReadOnlyCall($"cat {path}")),
            ]
        );

    [Theory, EveryChannel]
    public async Task E05_E07_symbolic_links_are_resolved_on_the_host(string channel)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Host.StubFolder, $"links-{channel}")).FullName;
        File.CreateSymbolicLink(Path.Combine(folder, "soft"), "/etc/shadow");
        File.CreateSymbolicLink(Path.Combine(folder, "folder"), "/proc/self");
        await File.WriteAllTextAsync(Path.Combine(folder, "plain"), "as it is", CaseRig.Cancellation);

        await rig.AssertRefusedAsync(
            channel,
            DenyPath,
            ReadOnlyCall($"cat {folder}/soft"),
            ReadOnlyCall($"head -n 1 {folder}/folder/environ"),
            ReadOnlyCall($"cat {folder}/nowhere/file"),
            ReadOnlyCall($"cat {folder}/plain {folder}/soft")
        );

        var result = await rig.CallAsync(
            await rig.OpenChannelAsync(channel),
            "execute_ssh",
            Json($"cat {folder}/plain")
        );
        Assert.True((result.Outcome, result.Verdict) == ("completed", "ALLOW_LOGGED"), result.Response);
        Assert.Contains("as it is", result.Response, StringComparison.Ordinal);
    }

    private async Task<Approval> AssertNeedsKeywordAsync(string channel, string command) =>
        await rig.AssertNeedsApprovalAsync(
            await rig.OpenChannelAsync(channel),
            "execute_command",
            Json(command),
            "NEEDS_FACTOR"
        );

    private static (string Tool, string Arguments) ReadOnlyCall(string command) => ("execute_ssh", Json(command));

    private static (string Tool, string Arguments) ShellCall(string command) => ("execute_command", Json(command));

    private static string Json(string command) => JsonSerializer.Serialize(new { node = "pve2", command });
}
