using System.Globalization;
using Jarvis.Simulator.Faults;
using Jarvis.Simulator.Nut;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Engine;

/// <summary>
/// A Proxmox VE cluster in memory: the shared state, the event queue and the services that act on them. Hold
/// <see cref="Enter"/> while reading or changing anything.
/// </summary>
internal sealed class VirtualCluster
{
    private readonly PriorityQueue<(Action Action, bool SkipRefresh), (DateTimeOffset At, long Sequence)> events =
        new();
    private readonly SortedDictionary<string, VirtualNode> nodes = new(StringComparer.Ordinal);
    private readonly SortedDictionary<int, VirtualGuest> guests = [];
    private readonly SortedDictionary<string, VirtualStorage> storages = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, VirtualPool> pools = new(StringComparer.Ordinal);
    private long nextSequence;

    public VirtualCluster(TimeProvider clock, int seed, Scenario scenario)
    {
        Clock = clock;
        Seed = seed;
        Name = scenario.Cluster;
        Domain = scenario.Domain;
        Version = scenario.Version;
        Release = PveRelease.Parse(scenario.Version);
        IsQuick = scenario.IsQuick;
        Vnets = scenario.Vnets;
        foreach (var mapping in scenario.Mappings)
        {
            Mappings[mapping.Type].Add(mapping.ToSection());
        }

        Random = new SeededRandom(Noise.Key(seed, scenario.Name));
        Origin = Now = TruncateToSeconds(clock.GetUtcNow());
        Faults = new FaultInjector(this);
        Power = new VirtualGuestPower(this);
        Configs = new GuestConfigService(this);
        Lifecycle = new GuestLifecycleService(this);
        Snapshots = new SnapshotService(this);
        Migration = new MigrationService(this);
        Agent = new GuestAgentService(this);
        Volumes = new VolumeService(this);
        Backups = new BackupService(this);
        BackupJobs = new BackupJobScheduler(this);
        Replication = new ReplicationScheduler(this);
        Tasks = new TaskRunner(this);
        Ha = new HaResourceService(this);
        HaPlacement = new HaPlacementService(this);
        HaController = new HaController(this);
        HaArm = new HaArmState(this);
        PowerLog = new PowerLog(this);
        Quorum = new QuorumService(this);
        NodeLifecycle = new NodeLifecycleService(this);
        BulkActions = new BulkActionService(this);
        Hosts = new HostService(this);
        Ups = new VirtualUps(this);
        Journal = new JournalService(this);
        Ceph = new CephState(this);
        Metrics = new MetricsSampler(this);
        Rrd = new RrdGenerator(this);
        Status = new StatusCache(this);
        Serializer = new ClusterStateSerializer(this);

        new ScenarioLoader(this, scenario).Load();
        Status.Refresh(StatusCache.FloorToStatusInterval(Now));

        // Events that are due at the same time run in the order in which they were scheduled.
        HaController.Start();
        BackupJobs.Start();
        Replication.Start();
    }

    public Lock SyncRoot { get; } = new();
    public TimeProvider Clock { get; }
    public int Seed { get; }
    public string Name { get; }
    public string Domain { get; }
    public string Version { get; }

    /// <summary>The major and minor number of <see cref="Version"/>.</summary>
    public Version Release { get; }

    /// <inheritdoc cref="SimulatorOptions.IsQuick"/>
    public bool IsQuick { get; }

    /// <summary>The share of their usual time that boots, shutdowns and HA's cycles take.</summary>
    public double PowerTimeFactor => IsQuick ? 0.1 : 1;
    public IReadOnlyList<string> Vnets { get; }

    /// <summary>The resource mappings by type.</summary>
    public Dictionary<string, ConfigList> Mappings { get; } =
        new()
        {
            ["dir"] = [],
            ["pci"] = [],
            ["usb"] = [],
        };

    /// <summary>The firewalls by owner: <c>nodes/NAME</c>, <c>vms/VMID</c>, or "" for the cluster.</summary>
    public SortedDictionary<string, VirtualFirewall> Firewalls { get; } = new(StringComparer.Ordinal);
    public List<VirtualStorage> RemovedStorages { get; } = [];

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

    /// <summary>The source of all random values. Results depend on the seed and on the order of the draws.</summary>
    public SeededRandom Random { get; }

    /// <summary>datacenter.cfg.</summary>
    public SortedDictionary<string, string> Options { get; } = new(StringComparer.Ordinal) { ["keyboard"] = "en-us" };

    public VirtualGuestPower Power { get; }
    public GuestConfigService Configs { get; }
    public GuestLifecycleService Lifecycle { get; }
    public SnapshotService Snapshots { get; }
    public MigrationService Migration { get; }
    public GuestAgentService Agent { get; }
    public VolumeService Volumes { get; }
    public BackupService Backups { get; }
    public BackupJobScheduler BackupJobs { get; }
    public ReplicationScheduler Replication { get; }
    public TaskRunner Tasks { get; }
    public HaResourceService Ha { get; }
    public HaPlacementService HaPlacement { get; }
    public HaController HaController { get; }

    public HaArmState HaArm { get; }

    public PowerLog PowerLog { get; }
    public QuorumService Quorum { get; }
    public NodeLifecycleService NodeLifecycle { get; }
    public BulkActionService BulkActions { get; }
    public HostService Hosts { get; }
    public VirtualUps Ups { get; }
    public JournalService Journal { get; }
    public CephState Ceph { get; }
    public MetricsSampler Metrics { get; }
    public RrdGenerator Rrd { get; }
    public StatusCache Status { get; }
    public ClusterStateSerializer Serializer { get; }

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
            if (!next.SkipRefresh)
            {
                Status.CatchUp(due.At);
            }

            Now = due.At > Now ? due.At : Now;
            events.Dequeue().Action();
        }

        // An event without a refresh that was due exactly at the target has advanced the time, but not the view.
        if (target >= Now)
        {
            Status.CatchUp(target);
            Now = target;
        }
    }

    public void ScheduleAt(DateTimeOffset at, Action action) => events.Enqueue((action, false), (at, nextSequence++));

    // For events that usually change nothing, so the cached view is not refreshed before they run.
    public void ScheduleAtWithoutRefresh(DateTimeOffset at, Action action) =>
        events.Enqueue((action, true), (at, nextSequence++));

    public void ScheduleAfter(TimeSpan delay, Action action) => ScheduleAt(Now + delay, action);

    public void ScheduleAfterWithoutRefresh(TimeSpan delay, Action action) =>
        ScheduleAtWithoutRefresh(Now + delay, action);

    public void Add(VirtualNode node) => nodes.Add(node.Name, node);

    public void Add(VirtualGuest guest) => guests.Add(guest.VmId, guest);

    public void Remove(VirtualGuest guest)
    {
        guests.Remove(guest.VmId);
        Firewalls.Remove($"vms/{guest.VmId}");
        IdPolicy.Retire(guest.VmId);
    }

    public GuestIdPolicy IdPolicy => field ??= new(this);

    public void Add(VirtualStorage storage) => storages.Add(storage.Id, storage);

    public void Remove(VirtualStorage storage)
    {
        storages.Remove(storage.Id);
        RemovedStorages.Add(storage);
        foreach (var pool in pools.Values)
        {
            pool.Storages.Remove(storage.Id);
        }
    }

    public void Add(VirtualPool pool) => pools.Add(pool.Id, pool);

    public void Remove(VirtualPool pool) => pools.Remove(pool.Id);

    public VirtualFirewall GetFirewall(string owner) =>
        Firewalls.TryGetValue(owner, out var firewall) ? firewall : Firewalls[owner] = new();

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
        var id = IdPolicy.Lower;
        while (guests.ContainsKey(id) || IdPolicy.IsRetired(id))
        {
            id++;
        }

        return id;
    }

    public bool IsStillOnNode(VirtualGuest guest, string node) =>
        guest.Node == node && guests.GetValueOrDefault(guest.VmId) == guest;

    public VirtualPool GetPool(string id) =>
        pools.GetValueOrDefault(id) ?? throw PveException.Failed($"pool '{id}' does not exist");

    private static DateTimeOffset TruncateToSeconds(DateTimeOffset at) =>
        DateTimeOffset.FromUnixTimeSeconds(at.ToUnixTimeSeconds());
}
