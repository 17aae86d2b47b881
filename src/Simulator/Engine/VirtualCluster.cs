using System.Globalization;
using Jarvis.Simulator.Engine.Guests;
using Jarvis.Simulator.Engine.Nodes;
using Jarvis.Simulator.Engine.Storage;
using Jarvis.Simulator.Faults;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Engine;

/// <summary>A Proxmox VE cluster in memory. Hold <see cref="Enter"/> while reading or changing anything.</summary>
internal sealed partial class VirtualCluster
{
    private readonly PriorityQueue<(Action Act, bool Quiet), (DateTimeOffset At, long Order)> events = new();
    private readonly SortedDictionary<string, VirtualNode> nodes = new(StringComparer.Ordinal);
    private readonly SortedDictionary<int, VirtualGuest> guests = [];
    private readonly SortedDictionary<string, VirtualStorage> storages = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, VirtualPool> pools = new(StringComparer.Ordinal);
    private readonly SeededRandom random;
    private long nextSequence;

    public VirtualCluster(TimeProvider clock, int seed, Scenario scenario)
    {
        Clock = clock;
        Seed = seed;
        Name = scenario.Cluster;
        Domain = scenario.Domain;
        Version = scenario.Version;
        Release = PveRelease.Parse(scenario.Version);
        Vnets = scenario.Vnets;
        random = new SeededRandom(Noise.Key(seed, scenario.Name));
        Origin = Now = TruncateToSeconds(clock.GetUtcNow());
        Faults = new FaultInjector(this);
        new ScenarioLoader(this, scenario).Load();
        RefreshView(FloorToStatusInterval(Now));
        ScheduleRecurringWork();
    }

    public Lock SyncRoot { get; } = new();
    public TimeProvider Clock { get; }
    public int Seed { get; }
    public string Name { get; }
    public string Domain { get; }
    public string Version { get; }

    /// <summary>The major and minor number of <see cref="Version"/>.</summary>
    public Version Release { get; }
    public IReadOnlyList<string> Vnets { get; }

    /// <summary>When the simulation started. Earlier history is generated.</summary>
    public DateTimeOffset Origin { get; }

    /// <summary>The time up to which the simulation has advanced.</summary>
    public DateTimeOffset Now { get; private set; }
    public long UnixTime => Now.ToUnixTimeSeconds();
    public IReadOnlyDictionary<string, VirtualNode> Nodes => nodes;
    public IReadOnlyDictionary<int, VirtualGuest> Guests => guests;
    public IReadOnlyDictionary<string, VirtualStorage> Storages => storages;
    public IReadOnlyDictionary<string, VirtualPool> Pools => pools;
    public FaultInjector Faults { get; }

    /// <summary>datacenter.cfg.</summary>
    public SortedDictionary<string, string> Options { get; } = new(StringComparer.Ordinal) { ["keyboard"] = "en-us" };

    /// <summary>
    /// Takes the cluster lock and advances the simulation to the current time. Dispose the scope to release the lock.
    /// </summary>
    public Lock.Scope Enter()
    {
        var scope = SyncRoot.EnterScope();
        Advance();
        return scope;
    }

    /// <summary>Runs a function under the cluster lock.</summary>
    public T Read<T>(Func<VirtualCluster, T> read)
    {
        using var scope = Enter();
        return read(this);
    }

    public void Advance()
    {
        var target = Clock.GetUtcNow();
        while (events.TryPeek(out var next, out var due) && due.At <= target)
        {
            if (!next.Quiet)
            {
                CatchUpView(due.At);
            }

            Now = due.At > Now ? due.At : Now;
            events.Dequeue().Act();
        }

        // An event without a refresh that was due exactly at the target has advanced the time, but not the view.
        if (target >= Now)
        {
            CatchUpView(target);
            Now = target;
        }
    }

    internal void ScheduleAt(DateTimeOffset at, Action action) => events.Enqueue((action, false), (at, nextSequence++));

    // For events that usually change nothing, so the cached view is not refreshed before they run.
    private void ScheduleAtWithoutRefresh(DateTimeOffset at, Action action) =>
        events.Enqueue((action, true), (at, nextSequence++));

    internal void ScheduleAfter(TimeSpan delay, Action action) => ScheduleAt(Now + delay, action);

    internal void ScheduleAfterWithoutRefresh(TimeSpan delay, Action action) =>
        ScheduleAtWithoutRefresh(Now + delay, action);

    internal SeededRandom Random => random;

    internal void Add(VirtualNode node) => nodes.Add(node.Name, node);

    internal void Add(VirtualGuest guest) => guests.Add(guest.VmId, guest);

    internal void Add(VirtualStorage storage) => storages.Add(storage.Id, storage);

    internal void Add(VirtualPool pool) => pools.Add(pool.Id, pool);

    public VirtualNode GetNode(string name) =>
        nodes.GetValueOrDefault(name)
        ?? throw PveException.Failed(
            $"hostname lookup '{name}' failed - failed to get address info for: {name}: Name or service not known"
        );

    /// <summary>Returns a reachable node, or throws the 595 or 596 that a proxying node would return.</summary>
    public VirtualNode GetLiveNode(string name)
    {
        var node = GetNode(name);
        return node.Power switch
        {
            NodePower.On or NodePower.ShuttingDown => node,
            NodePower.Hung => throw new PveException(596, "Connection timed out"),
            _ => throw new PveException(595, "No route to host"),
        };
    }

    public VirtualGuest? FindGuest(int vmid) => guests.GetValueOrDefault(vmid);

    public VirtualGuest GetGuestOn(string node, GuestKind kind, int vmid)
    {
        GetLiveNode(node);
        var guest = guests.GetValueOrDefault(vmid);
        var folder = kind == GuestKind.Qemu ? "qemu-server" : "lxc";
        return guest is not null && guest.Node == node && guest.Kind == kind
            ? guest
            : throw PveException.Failed(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Configuration file 'nodes/{node}/{folder}/{vmid}.conf' does not exist"
                )
            );
    }

    public IEnumerable<VirtualGuest> GuestsOn(string node) => guests.Values.Where(g => g.Node == node);

    public VirtualStorage GetStorage(string id) =>
        storages.GetValueOrDefault(id) ?? throw PveException.Failed($"storage '{id}' does not exist");

    public VirtualStorage GetStorageOn(string node, string id)
    {
        GetLiveNode(node);
        var storage = GetStorage(id);
        if (!storage.IsConfiguredOn(node))
        {
            throw PveException.Failed($"storage '{id}' is not available on node '{node}'");
        }

        return storage.Enabled ? storage : throw PveException.Failed($"storage '{id}' is disabled");
    }

    public int NextId()
    {
        var id = 100;
        while (guests.ContainsKey(id))
        {
            id++;
        }

        return id;
    }

    internal void WriteJournal(VirtualNode node, string unit, string text, int priority = 6) =>
        node.Journal.Add(Now, unit, 900 + (int)(Noise.Key(node.NodeId, unit) % 900), text, priority);

    private static DateTimeOffset TruncateToSeconds(DateTimeOffset at) =>
        DateTimeOffset.FromUnixTimeSeconds(at.ToUnixTimeSeconds());
}

internal sealed class VirtualPool
{
    public required string Id { get; init; }
    public string Comment { get; set; } = "";
    public SortedSet<string> Storages { get; } = new(StringComparer.Ordinal);
}
