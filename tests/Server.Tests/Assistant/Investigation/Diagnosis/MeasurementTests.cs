using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Assistant.Investigation;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Assistant.Investigation;

/// <summary>Complaints about wiki (200) on pve1, next to dns (201), in which no task has failed.</summary>
public sealed partial class MeasurementTests
{
    private const string Healthy = "bridge=vmbr0,hwaddr=BC:24:11:00:00:01,ip=10.0.0.20/24,gw=10.0.0.1";

    private static readonly DateTimeOffset Now = new(2026, 3, 14, 12, 0, 0, TimeSpan.Zero);

    private static readonly NodeFacts Node = new()
    {
        Name = "pve1",
        Cores = 8,
        RootPercent = 15,
        DnsServers = ["10.0.0.1"],
        Interfaces =
        [
            new()
            {
                Iface = "eno1",
                Type = "eth",
                Active = true,
            },
            new() { Iface = "eno2", Type = "eth" },
            new()
            {
                Iface = "vmbr0",
                Type = "bridge",
                Active = true,
                BridgePorts = "eno1",
                BridgeVlanAware = true,
                BridgeVids = "10 20-29",
                Cidr = "10.0.0.11/24",
                Gateway = "10.0.0.1",
            },
            new()
            {
                Iface = "vmbr1",
                Type = "bridge",
                Active = true,
            },
            new()
            {
                Iface = "vmbr2",
                Type = "bridge",
                Active = true,
                BridgePorts = "enp9s0",
            },
        ],
    };

    private static readonly GuestFacts Wiki = CreateGuest(200, "wiki", Healthy);
    private static readonly GuestFacts Dns = CreateGuest(
        201,
        "dns",
        "bridge=vmbr0,hwaddr=BC:24:11:00:00:02,ip=10.0.0.53/24,gw=10.0.0.1"
    );

    [Fact]
    public void The_tables_name_only_measurements_errors_symptoms_and_causes_that_exist()
    {
        var errors = ErrorCatalog.BuiltIn.Entries.Select(entry => entry.Id);
        var symptoms = Enum.GetNames<Symptom>().Append("halted").Append("timeout");
        var kinds = MeasurementKind.All.Values;

        Assert.Empty(
            kinds.SelectMany(kind => kind.Errors.Concat(kind.Contradicts)).Select(id => id.TrimEnd('*')).Except(errors)
        );
        Assert.All(Explanation.All, row =>
        {
            var inserted = Placeholder().Matches(row.Summary + row.NextStep).Select(match => match.Groups[1].Value);
            Assert.Contains(row.Cause, Causes.All);
            Assert.Empty(row.Symptoms.Except(symptoms, StringComparer.OrdinalIgnoreCase));
            Assert.Empty(ListIds(row.Needs.Concat(row.Unless)).Except(MeasurementKind.All.Keys));
            Assert.Empty(inserted.Except(ListIds(row.Needs)).Except(["guest", "node", "step"]));
            Assert.All(row.Needs.Concat(row.Unless), condition =>
                Assert.Matches(@"^(?:[a-z.-]+(?::(?:high|normal|usual|stopped))?(?:/|$))+$", condition)
            );
        });

        static IEnumerable<string> ListIds(IEnumerable<string> conditions) =>
            conditions.SelectMany(condition => condition.Split('/')).Select(part => part.Split(':')[0]);
    }

    [Theory]
    [InlineData(Healthy, "No cause found.")]
    [InlineData("bridge=vmbr0,ip=10.0.0.53/24,gw=10.0.0.1", "and dns (201) have the same IP address, 10.0.0.53.")]
    [InlineData("bridge=vmbr0,ip=10.0.0.11/24,gw=10.0.0.1", "and pve1 have the same IP address")]
    [InlineData("bridge=vmbr0,hwaddr=bc:24:11:00:00:02,ip=dhcp", "the same MAC address")]
    [InlineData(Healthy + ",link_down=1", "disconnected")]
    [InlineData(Healthy + ",mtu=9000", "has only 1500")]
    [InlineData(Healthy + ",tag=30", "carries only the VLANs 10 20-29")]
    [InlineData(Healthy + ",tag=25", "the other machines of its subnet are on vmbr0")]
    [InlineData("bridge=vmbr0,tag=25,ip=10.0.25.2/24,gw=10.0.25.1", "No cause found.")]
    [InlineData("bridge=vmbr1,ip=dhcp", "has no physical port")]
    [InlineData("bridge=vmbr2,ip=dhcp", "enp9s0 of pve1 is missing")]
    [InlineData("bridge=vmbr7,ip=dhcp", "does not exist on pve1")]
    [InlineData("bridge=vnet7,ip=dhcp", "No cause found.")]
    [InlineData("bridge=vmbr0,ip=10.0.0.20/24", "no gateway")]
    [InlineData("bridge=vmbr0,ip=10.0.0.20/24,gw=10.0.1.1", "outside its subnet")]
    [InlineData("bridge=vmbr0,ip=10.0.0.20/24,gw=10.0.0.254", "the other machines of its subnet use 10.0.0.1")]
    [InlineData("bridge=vmbr0,ip=10.0.0.20/24,gw=10.0.0.53", "No cause found.")]
    [InlineData("bridge=vmbr0,ip=192.168.1.20/24,gw=192.168.1.1", "in another subnet")]
    [InlineData("bridge=vmbr0,ip=10.0.0.20/99,gw=,mtu=x,tag=", "No cause found.")]
    public void The_network_path_is_compared_with_the_node_and_the_neighbors(string device, string expected) =>
        AssertSummary(expected, Diagnose(Symptom.Unreachable, guest: CreateGuest(200, "wiki", device)));

    [Fact]
    public void A_stopped_guest_conflicts_with_nothing_and_explains_those_that_need_it()
    {
        var stopped = Dns with { Status = "stopped" };
        var copy = Wiki with { Config = Dns.Config };

        Assert.Null(Diagnose(Symptom.Unreachable, guest: copy, neighbor: stopped).Cause);
        AssertSummary(
            "is dns (201), which is stopped",
            Diagnose(Symptom.Unspecified, Node with { DnsServers = ["10.0.0.53"] }, neighbor: stopped)
        );
        Assert.Null(
            Diagnose(Symptom.Unspecified, Node with { DnsServers = ["10.0.0.53", "9.9.9.9"] }, neighbor: stopped).Cause
        );
    }

    [Fact]
    public void Ballooning_explains_a_busy_vm_unless_it_has_free_memory()
    {
        var vm = Wiki with { Type = "vm", CpuPercent = 98, VmMemory = new(8L << 30, 1L << 30, UsedPercent: 97) };

        AssertSummary("Ballooning has left wiki (200) only 1", Diagnose(Symptom.Slow, guest: vm));
        Assert.Equal(
            Causes.CpuSaturated,
            Diagnose(Symptom.Slow, guest: vm with { VmMemory = new(8L << 30, 1L << 30, 30) }).Cause
        );
    }

    [Fact]
    public void A_measurement_contradicts_a_known_error()
    {
        var node = WithJournal((1, "pveproxy[7]: unable to create output file '/var/log/x' - No space left on device"));

        AssertSummary("probably run out of inodes", DiagnoseNode(Symptom.Unspecified, node));
        AssertSummary("has run out of inodes", DiagnoseNode(Symptom.Unspecified, node with { InodePercent = 100 }));
        AssertSummary("A file system on the node", DiagnoseNode(Symptom.Unspecified, node with { InodePercent = 9 }));
        AssertSummary("is full", DiagnoseNode(Symptom.Unspecified, node with { RootPercent = 100 }));
    }

    [Theory]
    [InlineData(Symptom.Slow, "nfs: server nas not responding, still trying", "nfs: server nas OK", "file server nas")]
    [InlineData(
        Symptom.Unreachable,
        "igb: eno1 NIC Link is Down",
        "igb: eno1 NIC Link is Up 1000 Mbps",
        "eno1 of pve1 has no link"
    )]
    [InlineData(Symptom.Unreachable, "igb 0000:01:00.0 eno1: PCIe link lost", null, "On pve1: ")]
    public void A_line_of_the_node_counts_for_its_guest_until_its_condition_ends(
        Symptom symptom,
        string start,
        string? end,
        string expected
    )
    {
        var first = (600, $"kernel: {start}");
        var last = (500, end is null ? "-- Reboot --" : $"kernel: {end}");

        AssertSummary(expected, Diagnose(symptom, WithJournal(first) with { LoadAverage = 26 }));
        Assert.Null(Diagnose(symptom, WithJournal(first, last) with { LoadAverage = 26 }).Cause);
    }

    [Theory]
    [InlineData("e1000e 0000:00:1f.6 eno1: NIC Link is Up 100 Mbps Full Duplex", "only 100 Mbit/s")]
    [InlineData("r8169 0000:02:00.0 eno1: Link is Up - 100Mbps/Full", "only 100 Mbit/s")]
    [InlineData("e1000e 0000:00:1f.6 eno1: NIC Link is Up 1000 Mbps Full Duplex", "No cause found.")]
    [InlineData("e1000e 0000:00:1f.6 eno2: NIC Link is Up 100 Mbps Full Duplex", "No cause found.")]
    public void Only_a_port_in_use_can_slow_a_guest_down(string line, string expected) =>
        AssertSummary(expected, Diagnose(Symptom.Slow, WithJournal((300, $"kernel: {line}"))));

    [Fact]
    public void A_rise_over_the_past_week_is_unusual_but_no_cause()
    {
        var past = Enumerable.Repeat(Node with { IoWaitPercent = 1 }, 10).ToList();

        var result = Diagnose(Symptom.Slow, Node with { IoWaitPercent = 9, Past = past });

        Assert.Null(result.Cause);
        Assert.Equal(["I/O delay of pve1: 9%, usually 1%."], result.Unusual!);
    }

    [Fact]
    public void A_load_of_every_day_explains_slowness_but_is_no_finding_by_itself()
    {
        var busy = Node with { IoWaitPercent = 14 };
        busy = busy with { Past = [.. Enumerable.Repeat(busy, 10)] };
        var wiki = Wiki with { DiskMbps = 28 };
        var dns = Dns with { DiskMbps = 27 };

        Assert.Equal(Causes.IoDelay, Diagnose(Symptom.Slow, busy, wiki, dns).Cause);
        Assert.Null(Diagnose(Symptom.Unspecified, busy).Cause);
    }

    [Fact]
    public void Io_delay_without_throughput_is_not_called_overload()
    {
        var result = Diagnose(Symptom.Slow, Node with { IoWaitPercent = 45 }, Wiki with { DiskMbps = 2 });

        Assert.Equal("No cause found.", result.Summary);
        Assert.Contains("pve1 waits for its storage, although its guests read and write only 2 MB/s.", result.Unusual!);
        Assert.Contains("iostat", result.NextStep, StringComparison.Ordinal);
    }

    [Fact]
    public void A_silent_agent_is_a_hang_only_if_the_traffic_has_stopped_too()
    {
        var vm = Wiki with { Type = "vm", AgentResponds = false, Rates = new(In: 0.2, Out: 0.1) };
        vm = vm with { Past = [.. Enumerable.Repeat(vm, 10)] };

        Assert.Null(Diagnose(Symptom.Frozen, guest: vm).Cause);
        Assert.Equal(Causes.GuestHalted, Diagnose(Symptom.Frozen, guest: vm with { Rates = new(In: 0, Out: 0) }).Cause);
    }

    [Fact]
    public void What_was_not_read_has_no_measurement()
    {
        var result = DiagnoseNode(Symptom.Slow, new() { Name = "pve1" });

        Assert.Empty(result.Measurements!);
    }

    private static void AssertSummary(string expected, DiagnosisResult result) =>
        Assert.True(result.Summary.Contains(expected, StringComparison.Ordinal), result.Summary);

    private static GuestFacts CreateGuest(int vmid, string name, string device) =>
        new()
        {
            Vmid = vmid,
            Name = name,
            Node = "pve1",
            Type = "ct",
            Config = new Dictionary<string, string> { ["net0"] = device },
        };

    private static NodeFacts WithJournal(params (int MinutesAgo, string Text)[] lines) =>
        Node with
        {
            Journal = JournalEntry.Parse(
                "pve1",
                lines.Select(line =>
                    line.Text.StartsWith('-')
                        ? line.Text
                        : string.Create(
                            CultureInfo.InvariantCulture,
                            $"{Now.AddMinutes(-line.MinutesAgo):MMM dd HH:mm:ss} pve1 {line.Text}"
                        )
                ),
                Now
            ),
        };

    private static DiagnosisResult DiagnoseNode(Symptom symptom, NodeFacts node) =>
        Run("node/pve1", symptom, new() { Nodes = [node] });

    private static DiagnosisResult Diagnose(
        Symptom symptom,
        NodeFacts? node = null,
        GuestFacts? guest = null,
        GuestFacts? neighbor = null
    ) => Run("guest/200", symptom, new() { Nodes = [node ?? Node], Guests = [guest ?? Wiki, neighbor ?? Dns] });

    private static DiagnosisResult Run(string target, Symptom symptom, FaultFacts facts) =>
        DiagnosisEngine.Diagnose("lab", target, FaultLocator.Locate(facts, new(), target, symptom, Now), []);

    [GeneratedRegex(@"\{([a-z.-]+)")]
    private static partial Regex Placeholder();
}
