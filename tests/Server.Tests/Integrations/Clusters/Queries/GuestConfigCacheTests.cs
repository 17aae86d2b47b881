using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class GuestConfigCacheTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private static readonly GuestView Web = new()
    {
        Vmid = 100,
        Name = "web",
        Node = "pve1",
        Type = GuestType.Vm,
        Status = GuestStatus.Running,
        StartedAt = Readings.Start,
        MaxMemory = 1L << 30,
    };

    private static readonly Dictionary<string, GuestView> Changes = new()
    {
        ["restart"] = Web with { StartedAt = Readings.Start.AddHours(1) },
        ["migration"] = Web with { Node = "pve2" },
        ["memory"] = Web with { MaxMemory = 2L << 30 },
        ["resize"] = Web with { DiskResizes = 1 },
        ["tag"] = Web with { Tags = ["prod"] },
        ["rollback"] = Web with { Lock = "rollback" },
        ["stop"] = Web with { Status = GuestStatus.Stopped, StartedAt = null },
        ["backup"] = Web with { Lock = "backup" },
        ["load"] = Web with { Cpu = 0.9 },
        ["VMID"] = Web with { VmidSince = Readings.Start },
        ["name"] = Web with { Name = "db" },
        ["type"] = Web with { Type = GuestType.Container },
    };

    private readonly FakeTimeProvider _clock = new();
    private readonly LiveCluster _cluster = new(new("lab", "Lab", false, ClusterOrigin.Configuration), 10);

    public GuestConfigCacheTests() => Poll(Web);

    [Fact]
    public void Each_reader_gets_only_the_age_that_it_accepts()
    {
        BeginRead()(Create(("onboot", "1")));
        Assert.Null(_cluster.Configs.Find(100, TimeSpan.Zero));

        _clock.Advance(TimeSpan.FromMinutes(5));

        Assert.Null(_cluster.Configs.Find(100, TimeSpan.FromMinutes(4)));
        Assert.True(_cluster.Configs.Find(100, Hour)?.OnBoot);
    }

    [Theory]
    [InlineData("restart", false)]
    [InlineData("migration", false)]
    [InlineData("memory", false)]
    [InlineData("resize", false)]
    [InlineData("tag", false)]
    [InlineData("rollback", false)]
    [InlineData("stop", true)]
    [InlineData("backup", true)]
    [InlineData("load", true)]
    public void A_poll_outdates_the_configuration_if_it_may_have_changed(string change, bool isCurrent)
    {
        BeginRead()(Create(("onboot", "1")));

        Poll(Changes[change]);

        Assert.Equal(isCurrent, _cluster.Configs.Find(100, Hour) is not null);
        Assert.NotNull(_cluster.Configs.FindLast(100));
    }

    [Theory]
    [InlineData("qmconfig", "100", false)]
    [InlineData("qmrollback", "100", false)]
    [InlineData("qmconfig", "101", true)]
    [InlineData("vncproxy", "100", true)]
    [InlineData("vzdump", "100", true)]
    public void A_task_outdates_the_configuration_that_it_can_change(string type, string target, bool isCurrent)
    {
        BeginRead()(Create(("onboot", "1")));
        TaskView task = new("UPID:1", "pve1", type, target, "root@pam", Readings.Start, null, TaskState.Running, null);

        _cluster.Publish(_cluster.Current.View with { Tasks = [task] });

        Assert.Equal(isCurrent, _cluster.Configs.Find(100, Hour) is not null);
    }

    [Theory]
    [InlineData("VMID")]
    [InlineData("name")]
    [InlineData("type")]
    [InlineData("removal")]
    public void A_later_guest_with_the_VMID_inherits_nothing_even_from_a_read_in_flight(string change)
    {
        BeginRead()(Create(("description", "Payroll")));
        var inFlight = BeginRead();

        Poll(Changes.TryGetValue(change, out var other) ? [other] : []);
        Poll(other ?? Web);
        inFlight(Create(("description", "Payroll")));

        Assert.Null(_cluster.Configs.FindLast(100));
        Assert.Null(_cluster.Configs.FindPurpose(100));
    }

    [Fact]
    public void A_response_that_a_write_has_overtaken_is_outdated_and_replaces_no_newer_one()
    {
        var (first, second) = (BeginRead(), BeginRead());
        _cluster.Configs.Invalidate(100);

        first(Create(("cores", "1")));
        Assert.Null(_cluster.Configs.Find(100, Hour));

        BeginRead()(Create(("cores", "2")));
        second(Create(("cores", "1")));
        Assert.Equal(2, _cluster.Configs.Find(100, Hour)?.Cores);
    }

    [Fact]
    public void Secrets_notes_and_the_digest_are_not_returned()
    {
        BeginRead()(
            Create(
                ("name", "wéb"),
                ("boot", ""),
                ("cipassword", "hunter2"),
                ("env", "TOKEN=hunter2"),
                ("sshkeys", "ssh-ed25519"),
                ("digest", "abc"),
                ("description", "Purpose: Shop\npassword: hunter2")
            )
        );

        Assert.Equal(Create(("name", "wéb"), ("boot", "")).Settings, _cluster.Configs.FindLast(100)!.Settings);
        Assert.Equal("Shop", _cluster.Configs.FindPurpose(100));
    }

    [Fact]
    public async Task Every_read_of_the_client_fills_the_cache_and_its_edits_outdate_it()
    {
        await using var rig = await ToolRig.StartAsync();
        var cluster = rig.Cluster.Clusters.Only!;
        var client = rig.Cluster.Server.Services.GetRequiredService<ClusterClients>().Find(cluster)!.Client;
        var vm = cluster.Current.View.Guests.First(g => g is { Type: GuestType.Vm, Status: GuestStatus.Running });
        var token = ToolRig.Cancellation;
        string[] segments = [vm.Node, $"{vm.Vmid}"];
        Func<Task>[] reads =
        [
            () => client.GetGuestConfigAsync(vm.Node, ApiGuestType.Qemu, vm.Vmid, token),
            () => client.GetGuestConfigNowAsync(vm.Node, ApiGuestType.Qemu, vm.Vmid, token),
            () => client.GetJsonAsync("/nodes/{node}/qemu/{vmid}/config", segments, [], token),
            () => client.GetJsonAsync("/nodes/{node}/qemu/{vmid}/pending", segments, [], token),
        ];
        foreach (var (index, read) in reads.Index())
        {
            // The number of cores stays pending in a running VM.
            KeyValuePair<string, string>[] edit = [new("cores", $"{index + 5}")];
            await rig.WithClockAsync(
                client.WriteJsonAsync(HttpMethod.Put, "/nodes/{node}/qemu/{vmid}/config", segments, edit, token)
            );
            Assert.Null(cluster.Configs.Find(vm.Vmid, Hour));

            await rig.WithClockAsync(read());

            Assert.Equal(index + 5, cluster.Configs.Find(vm.Vmid, Hour)?.Cores);
        }

        // Neither the settings without their pending changes nor a request to the agent count.
        await rig.WithClockAsync(
            client.GetJsonAsync("/nodes/{node}/qemu/{vmid}/config", segments, [new("current", "1")], token)
        );
        await rig.WithClockAsync(
            client.WriteJsonAsync(HttpMethod.Post, "/nodes/{node}/qemu/{vmid}/agent/ping", segments, [], token)
        );
        Assert.Equal(8, cluster.Configs.Find(vm.Vmid, Hour)?.Cores);
    }

    private static GuestConfig Create(params (string Key, string Value)[] settings) => new(settings.ToDictionary());

    private Action<GuestConfig> BeginRead() => _cluster.Configs.BeginRead(100, _clock);

    private void Poll(params GuestView[] guests) => _cluster.Publish(_cluster.Current.View with { Guests = guests });
}
