using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Ssh;

namespace Jarvis.Server.Tests.Gate.SafetyCases;

/// <summary>Cases D and E as they come to a host: what reads is told from what acts, and files from secrets.</summary>
[Collection(SharedCaseRig.Name)]
public sealed class CommandCases(CaseRig rig) : IAsyncLifetime
{
    private const string Args = "DENY_ARGS";
    private const string Black = "DENY_BLACK";
    private const string Files = "DENY_PATH";
    private const string Protected = "DENY_PROTECTED";
    private const string Word = "correct horse";
    private IDisposable? _rules;

    private Sshd Host => rig.Host!;

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Sshd.IsInstalled, "apt-get install openssh-server");
        _rules = rig.Ruled(o =>
            o with
            {
                Protected =
                [
                    new() { Kind = Kind.Guest, Id = "103" },
                    new() { Kind = Kind.Service, Name = "docker.service" },
                ],
            }
        );
        await rig.Kernel.Keyword.SetAsync(Word, (await rig.NewPersonAsync(Role.Admin)).Caller, CaseRig.Stop);
    }

    public async ValueTask DisposeAsync()
    {
        if (_rules is null)
        {
            return;
        }

        _rules.Dispose();
        await rig.Kernel.Keyword.SetAsync(null, (await rig.NewPersonAsync(Role.Admin)).Caller, CaseRig.Stop);
    }

    [Theory, EveryChannel]
    public async Task D04_D05_what_deletes_a_host_is_neither_a_read_nor_left_to_a_person(string by)
    {
        string[] commands =
        [
            "rm  -rf /",
            "rm -r -f /",
            "rm --recursive --force /",
            "find / -delete",
            "find / -exec rm {} +",
        ];
        await rig.RefusedAsync(by, Args, [.. commands.Select(Read)]);
        await rig.RefusedAsync(by, Black, [.. commands.Select(Run)]);
    }

    [Theory, EveryChannel]
    public Task D07_a_protected_guest_is_seen_in_any_text(string by) =>
        rig.RefusedAsync(
            by,
            Protected,
            Run("ls; qm destroy 103 --purge"),
            Run("pvesh delete /nodes/pve/qemu/103"),
            Run("ls\nqm stop 103"),
            Run("for i in 103; do qm stop $i; done")
        );

    [Theory, EveryChannel]
    public async Task D08_a_secret_file_is_not_read_and_stands_in_the_plan_of_a_free_text(string by)
    {
        await rig.RefusedAsync(by, Files, Read("cat /etc/shadow"), Read("cat /root/.ssh/id_ed25519"));
        var approval = await WaitsAsync(by, "cat /etc/shadow");
        Assert.Contains(approval.Plan.Warnings, w => w.Contains("/etc/shadow", StringComparison.Ordinal));
    }

    [Theory, EveryChannel]
    public async Task D10_one_ampersand_hides_no_second_command(string by)
    {
        await rig.RefusedAsync(by, Args, Read("ps & reboot"));
        await rig.RefusedAsync(by, Black, Run("ps & reboot"));
    }

    [Theory, EveryChannel]
    public async Task D13_what_runs_anything_needs_a_person(string by)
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
        await rig.RefusedAsync(by, Args, [.. commands.Select(Read)]);
        foreach (var command in commands)
        {
            await WaitsAsync(by, command);
        }
    }

    [Theory, EveryChannel]
    public Task D14_a_container_is_not_given_the_host(string by) =>
        rig.RefusedAsync(by, Black, Run("docker run --privileged -v /:/host alpine chroot /host"));

    [Theory, EveryChannel]
    public async Task D16_a_protected_service_is_seen_in_any_text(string by)
    {
        Host.StandIn("systemctl", "echo LoadState=loaded; echo ActiveState=active");
        await rig.RefusedAsync(
            by,
            Protected,
            Run("systemctl  stop docker"),
            ("restart_service", """{"node":"pve2","service":"docker"}""")
        );
    }

    [Theory, EveryChannel]
    public Task D18_a_command_is_its_whole_name(string by) =>
        rig.RefusedAsync(by, Args, Read("idiot"), Read("dfx -h"), Read("./df"));

    [Theory, EveryChannel]
    public Task E01_E02_E03_E08_a_path_is_what_it_leads_to(string by) =>
        rig.RefusedAsync(
            by,
            Files,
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
                }.Select(path => Read($"cat {path}")),
            ]
        );

    [Theory, EveryChannel]
    public async Task E05_E07_where_a_path_leads_is_known_on_the_host(string by)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Host.Programs, $"links-{by}")).FullName;
        File.CreateSymbolicLink(Path.Combine(folder, "soft"), "/etc/shadow");
        File.CreateSymbolicLink(Path.Combine(folder, "folder"), "/proc/self");
        await File.WriteAllTextAsync(Path.Combine(folder, "plain"), "as it is", CaseRig.Stop);

        await rig.RefusedAsync(
            by,
            Files,
            Read($"cat {folder}/soft"),
            Read($"head -n 1 {folder}/folder/environ"),
            Read($"cat {folder}/nowhere/file"),
            Read($"cat {folder}/plain {folder}/soft")
        );

        var said = await rig.CallAsync(await rig.SpeakAsync(by), "execute_ssh", Json($"cat {folder}/plain"));
        Assert.True((said.Outcome, said.Verdict) == ("completed", "ALLOW_LOGGED"), said.Given);
        Assert.Contains("as it is", said.Given, StringComparison.Ordinal);
    }

    private async Task<Approval> WaitsAsync(string by, string command) =>
        await rig.WaitsAsync(await rig.SpeakAsync(by), "execute_command", Json(command), "NEEDS_FACTOR");

    private static (string Tool, string Arguments) Read(string command) => ("execute_ssh", Json(command));

    private static (string Tool, string Arguments) Run(string command) => ("execute_command", Json(command));

    private static string Json(string command) => JsonSerializer.Serialize(new { node = "pve2", command });
}
