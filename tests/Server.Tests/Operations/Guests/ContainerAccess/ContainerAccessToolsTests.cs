using System.Text.Json;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Guests;
using Jarvis.Safety;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>The tools on the simulator. <see cref="ContainerAccessScriptTests"/> covers the program that is faked here.</summary>
public sealed class ContainerAccessToolsTests : IDisposable
{
    private const string Config = "/nodes/pve2/lxc/103/config";

    private static readonly (string, object) Create = (
        "create_container",
        new
        {
            node = "pve2",
            name = "media",
            template = JobTestSupport.Template,
        }
    );

    private readonly FakeProgram _program = new();
    private readonly TestFolder _folder = new();

    [Fact]
    public async Task A_folder_a_device_and_keyctl_are_added_and_removed_exactly()
    {
        await using var rig = await StartAsync();
        await rig.RunAsync("shutdown_container", new { guest = 103 }, confirmed: true);
        var before = await ReadConfigAsync(rig);

        var (_, preview) = await rig.PreviewAsync("add_device", Mount(103));
        AssertContainsAll(
            $"{preview.GetProperty("plan")}",
            "Mount /tank/media of pve2 at /media in cache (103)",
            "0:0 on pve2 (mode 755), nobody in the container",
            "chown -R 100000:100000 /tank/media",
            "cannot have snapshots"
        );
        Assert.Equal(before, await ReadConfigAsync(rig));

        (string Tool, object Args, string Setting)[] changes =
        [
            ("add_device", Mount(103), "/tank/media,mp=/media,replicate=0"),
            ("add_device", Gpu(103), "/dev/dri/renderD128,mode=0666"),
            ("set_container_features", new { guest = 103, keyctl = true }, "keyctl=1"),
        ];
        foreach (var (tool, args, setting) in changes)
        {
            var run = await rig.RunAsync(tool, args, confirmed: true);
            Assert.Contains(setting, await ReadConfigAsync(rig), StringComparison.Ordinal);
            await UndoAsync(rig, run);
            Assert.Equal(before, await ReadConfigAsync(rig));
        }

        var timeline = await rig.Cluster.RequestAsync("/api/clusters/lab1/changes?guest=103&hours=1");
        AssertContainsAll($"{timeline}", "/tank/media", "renderD128", "keyctl=1");
    }

    [Fact]
    public async Task A_removal_has_an_undo_only_if_that_restores_the_same_setting()
    {
        await using var rig = await StartAsync();
        await rig.RunAsync("shutdown_container", new { guest = 103 }, confirmed: true);
        rig.ConfigureAsRoot(103, ("mp0", "/tank/media,mp=/media,replicate=0,ro=1"), ("dev0", "/dev/ttyUSB0,gid=20"));
        var before = await ReadConfigAsync(rig);

        await UndoAsync(rig, await rig.RunAsync("remove_device", new { guest = 103, device = "mp0" }, confirmed: true));
        Assert.Equal(before, await ReadConfigAsync(rig));

        var run = await rig.RunAsync("remove_device", new { guest = 103, device = "dev0" }, confirmed: true);
        Assert.DoesNotContain("add_device", $"{run.GetProperty("result")}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_job_creates_a_container_with_a_folder_and_a_GPU_and_its_undo_deletes_it()
    {
        await using var rig = await StartAsync();
        var job = JobTestSupport.Job(
            Create,
            ("add_device", Mount("media")),
            ("add_device", Gpu("media")),
            ("set_container_features", new { guest = "media", keyctl = true }),
            ("start_container", new { guest = "media" })
        );

        AssertContainsAll($"{await rig.PlanJobAsync(job)}", "can change only files", "cannot have snapshots");
        var outcome = await rig.CompleteJobAsync(job);

        var config = await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/107/config");
        AssertContainsAll($"{config}", "/tank/media", "renderD128", "keyctl=1");
        await rig.CompleteJobAsync((await rig.GetReportAsync(outcome)).GetProperty("undo").GetProperty("args"));
        Assert.DoesNotContain(107, (await rig.GetGuestStatesAsync()).Keys);
    }

    [Fact]
    public async Task A_folder_that_root_has_not_listed_refuses_the_call_and_the_whole_job_with_the_command()
    {
        await using var rig = await StartAsync();
        _program.Refusal = new("not-listed", "It is not listed.");
        const string Command = "echo /tank/media >> /etc/jarvis-container-access.conf";
        (string Tool, object Args)[] calls =
        [
            ("add_device", Mount(103)),
            ("run_job", JobTestSupport.Job(Create, ("add_device", Mount("media")))),
        ];

        foreach (var (tool, args) in calls)
        {
            var (_, answer) = await rig.CallAsync(tool, args, confirmed: true);
            AssertContainsAll($"{answer.GetProperty("detail")}", "On pve2: It is not listed.", Command);
            Assert.Equal(Command, $"{answer.GetProperty("fixCommands")[0]}");
        }

        Assert.DoesNotContain(107, (await rig.GetGuestStatesAsync()).Keys);
    }

    [Fact]
    public async Task What_the_program_cannot_do_is_refused_with_another_way()
    {
        await using var rig = await StartAsync();
        rig.ConfigureAsRoot(103, ("mp0", "/srv/films,mp=/films"));

        await rig.AssertRefusedAsync(
            "set_container_features",
            new
            {
                guest = 103,
                keyctl = true,
                nfs = true,
            },
            "`pct set 103"
        );
        await rig.AssertRefusedAsync(
            "update_disk",
            new
            {
                guest = 103,
                disk = "mp0",
                read_only = true,
            },
            "add it again"
        );
        await rig.AssertRefusedAsync("add_device", Mount(106), "With SSH set up");
        rig.ConfigureAsRoot(103, ("protection", "1"));
        await rig.AssertRefusedAsync("add_device", Mount(103), "Protection option is on");
        Assert.Equal(0, _program.Calls);
    }

    public void Dispose() => _folder.Dispose();

    private static object Mount(object guest) =>
        new
        {
            guest,
            type = "bind_mount",
            host = "/tank/media/",
            mount_path = "/media",
        };

    private static object Gpu(object guest) =>
        new
        {
            guest,
            type = "device_node",
            host = "/dev/dri/renderD128",
        };

    private static async Task<string> ReadConfigAsync(ToolRig rig) =>
        string.Join(
            '\n',
            (await rig.GetFromProxmoxAsync(Config))
                .EnumerateObject()
                .Where(setting => setting.Name != "digest")
                .Select(setting => $"{setting.Name}: {setting.Value}")
                .Order(StringComparer.Ordinal)
        );

    private static Task<JsonElement> UndoAsync(ToolRig rig, JsonElement run)
    {
        var undo = run.GetProperty("result").GetProperty("undo");
        return rig.RunAsync($"{undo.GetProperty("tool")}", undo.GetProperty("args"), confirmed: true);
    }

    /// <summary>Only pve2 has SSH, and nothing connects to it.</summary>
    private async Task<ToolRig> StartAsync()
    {
        var keyFile = _folder.File("key");
        await File.WriteAllTextAsync(keyFile, "", ToolRig.Cancellation);
        File.SetUnixFileMode(keyFile, UnixFileMode.UserRead);
        var cluster = await ClusterRig.StartAsync(
            [1],
            [
                ("Ssh:Hosts:0:Node", "pve2"),
                ("Ssh:Hosts:0:Address", "127.0.0.1"),
                ("Ssh:Hosts:0:Port", "1"),
                ("Ssh:Hosts:0:KeyFile", keyFile),
            ],
            builder => builder.Services.AddSingleton<IRootProgramRunner>(_program)
        );
        var rig = new ToolRig { Cluster = cluster };
        await rig.SetKeywordAsync();
        return _program.Rig = rig;
    }

    private sealed class FakeProgram : IRootProgramRunner
    {
        public ToolRig? Rig { get; set; }

        public RootProgramRefusal? Refusal { get; set; }

        public int Calls { get; private set; }

        public Task<Result<T, RootProgramRefusal>> RunAsync<T>(
            NodeShell shell,
            RootProgram program,
            object request,
            TimeSpan timeout,
            CancellationToken cancellationToken
        )
            where T : class
        {
            Calls++;
            if (Refusal is not null)
            {
                return Task.FromResult<Result<T, RootProgramRefusal>>(Refusal);
            }

            var change = (ContainerAccessRequest)request;
            if (change is { Digest: not null, Value: not null })
            {
                Rig!.ConfigureAsRoot(change.Vmid!.Value, (change.Key, change.Value));
            }
            else if (change.Digest is not null)
            {
                var cluster = Rig!.Cluster.Simulators[0].Cluster;
                using var scope = cluster.Enter();
                cluster.Configs.Update(
                    cluster.FindGuest(change.Vmid!.Value)!,
                    new Dictionary<string, string>(),
                    [change.Key]
                );
            }

            const string Folder =
                """{"folder":{"uid":0,"gid":0,"mode":"755","rootUid":100000,"rootAccess":"read","otherAccess":"read"}}""";
            var result = change.Key.StartsWith("mp", StringComparison.Ordinal) ? Folder : "{}";
            return Task.FromResult(
                RootProgramRunner.ParseAnswer<T>(program, shell.Node, $$"""{"result":{{result}}}""")
            );
        }
    }
}
