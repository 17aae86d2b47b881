using System.Net;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Hosting;
using Jarvis.Simulator.Nut;
using Jarvis.Simulator.Pbs;
using Jarvis.Simulator.Replay;

namespace Jarvis.Simulator;

/// <summary>A running simulator: an HTTPS endpoint for each node and, optionally, the admin API.</summary>
public sealed class SimulatorHost : IAsyncDisposable
{
    private readonly ApiServer server;
    private WakeListener? wakeListener;

    private SimulatorHost(ApiServer server) => this.server = server;

    /// <summary>
    /// One address per node, ordered by node name. Only one address with <see cref="SimulatorOptions.SingleEndpoint"/>.
    /// </summary>
    public IReadOnlyList<Uri> Endpoints => server.Endpoints;

    /// <summary>SHA-256 of each node's leaf certificate as AA:BB:…</summary>
    public IReadOnlyDictionary<string, string> Fingerprints => server.Fingerprints;

    /// <summary>The cluster CA in PEM.</summary>
    public string CaFile => server.CaFile;

    /// <summary>Address of the admin API.</summary>
    public Uri? Admin => server.Admin;

    /// <summary>
    /// The token generated at startup if neither a user nor a token was configured, as USER@REALM!ID=SECRET.
    /// </summary>
    public string? Token => server.GeneratedToken;

    /// <summary>The token that <see cref="SimulatorOptions.PveumCommands"/> created, as USER@REALM!ID=SECRET.</summary>
    public string? PveumToken => server.Accounts.PveumToken;

    /// <summary>The cluster's simulated clock.</summary>
    public TimeProvider Clock => server.Cluster.Clock;

    /// <summary>The server behind the scenario's <c>pbs</c> storage, with <see cref="SimulatorOptions.PbsPort"/>.</summary>
    public PbsHost? BackupServer { get; private set; }

    /// <summary>The server of the cluster's UPS, with <see cref="SimulatorOptions.NutPort"/>.</summary>
    public NutHost? Nut { get; private set; }

    /// <summary>Where the nodes receive Wake-on-LAN packets, with <see cref="SimulatorOptions.WakePort"/>.</summary>
    public IPEndPoint? WakeEndpoint => wakeListener?.Endpoint;

    internal VirtualCluster Cluster => server.Cluster;

    internal ReportReplay? Replay => server.Replay;

    internal TimeSpan KeepAliveTimeout => server.KeepAliveTimeout;

    /// <exception cref="ArgumentException">An option is invalid. The message lists the valid values.</exception>
    public static async Task<SimulatorHost> StartAsync(
        SimulatorOptions options,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        var server = new ApiServer(options, clock);
        try
        {
            await server.StartAsync(cancellationToken);
            var host = new SimulatorHost(server);
            if (options.PbsPort is { } port)
            {
                var pbsOptions = new PbsHostOptions { Listen = new(IPAddress.Loopback, port), Jobs = true };
                host.BackupServer = await PbsHost.StartAsync(pbsOptions, host.Clock, cancellationToken);
                if (host.Cluster.Read(c => c.Storages.Values.FirstOrDefault(s => s.Type == "pbs")) is { } storage)
                {
                    host.BackupServer.Attach(host, storage.Id);
                }
            }

            host.Nut = options.NutPort is { } nutPort ? new(host.Cluster, nutPort) : null;
            host.wakeListener = options.WakePort is { } wakePort
                ? new(host.Cluster, wakePort, options.TransportClock)
                : null;
            return host;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Injects a fault and returns its ID.</summary>
    public async Task<string> AddFaultAsync(
        string kind,
        string target,
        IReadOnlyDictionary<string, string>? parameters,
        CancellationToken cancellationToken
    )
    {
        var id = server.Cluster.Faults.Add(kind, target, parameters);
        await server.ReconcileAsync(cancellationToken);
        return id;
    }

    /// <summary>Clears a fault without repairing its damage. Returns false if no fault has this ID.</summary>
    public async Task<bool> RemoveFaultAsync(string id, CancellationToken cancellationToken)
    {
        var removed = server.Cluster.Faults.Remove(id);
        await server.ReconcileAsync(cancellationToken);
        return removed;
    }

    /// <summary>Returns an action that restores a guest's memory size, software and snapshots, and starts it.</summary>
    /// <exception cref="ArgumentException">There is no such guest.</exception>
    public Action SaveGuest(int vmid) =>
        Cluster
            .Read(cluster => new GuestCheckpoint(
                cluster,
                cluster.FindGuest(vmid) ?? throw new ArgumentException("unknown guest", nameof(vmid))
            ))
            .Restore;

    /// <summary>Lets pvestatd report now, instead of at its next cycle.</summary>
    public void ReportStatus()
    {
        using var scope = Cluster.Enter();
        Cluster.Status.Refresh(Cluster.Now);
    }

    /// <summary>
    /// Returns the usage of each <c>node/NAME</c>, <c>node/NAME/arc</c>, <c>guest/VMID</c> and <c>storage/ID</c> at a past
    /// time. The values are the first of: CPU, memory, disk, network in and out, and disk reads and writes.
    /// </summary>
    public IReadOnlyList<(string Target, double?[] Values)> ReadUsage(DateTimeOffset at) =>
        Cluster.Read(cluster => UsageHistory.Read(cluster, at));

    /// <summary>Whether the services inside a guest would answer. False if there is no such guest.</summary>
    public bool AreServicesUp(int vmid) =>
        Cluster.Read(cluster => cluster.FindGuest(vmid) is { } guest && GuestServices.AreUp(cluster, guest));

    /// <summary>Returns the NUT variables of the cluster's UPS, or null if a fault hides them.</summary>
    public IReadOnlyDictionary<string, string>? ReadUps() =>
        Cluster.Read(cluster => cluster.Ups.Failure is null ? cluster.Ups.GetVariables() : null);

    /// <summary>Returns what Jarvis's sensor script would print on a node. Empty if the node does not answer.</summary>
    /// <param name="node">The node's name.</param>
    /// <param name="parts">The disks to query, such as <c>sda</c>, and <c>ipmi</c>.</param>
    public string ReadSensors(string node, IReadOnlyList<string> parts) =>
        Cluster.Read(cluster =>
            cluster.Nodes.GetValueOrDefault(node) is { IsResponding: true } found
                ? new SensorReportWriter(cluster, found).Write(parts)
                : ""
        );

    /// <summary>Does what <c>ha-manager crm-command node-maintenance</c> does.</summary>
    public void SetHaMaintenance(string node, bool isOn)
    {
        using var scope = Cluster.Enter();
        Cluster.HaController.SetMaintenance(Cluster.Nodes[node], isOn);
    }

    /// <summary>Starts a power cut unless one is active, or ends all power cuts.</summary>
    public void SetPowerCut(bool isCut)
    {
        using var scope = Cluster.Enter();
        var active = Cluster.Faults.OfKind(VirtualUps.PowerCut).ToList();
        if (!isCut)
        {
            active.ForEach(fault => Cluster.Faults.Remove(fault.Id));
        }
        else if (active.Count == 0)
        {
            Cluster.Faults.Add(VirtualUps.PowerCut, "cluster");
        }
    }

    /// <summary>Runs a command inside a VM or container. Returns null if the guest does not answer.</summary>
    public (int Exit, string Out, string Err)? RunInGuest(int vmid, IReadOnlyList<string> command, string input)
    {
        using var scope = Cluster.Enter();
        return
            Cluster.FindGuest(vmid) is { Running: true, HungSince: null, PausedAt: null, HaltReason: null } guest
            && !new GuestApps(Cluster, guest).Hangs(input)
            ? new GuestShell(Cluster, guest).Run(command, input)
            : null;
    }

    /// <summary>Returns the digest that a tag, such as <c>redis:8</c>, points to in the simulated registry.</summary>
    public static string GetImageDigest(string image) => SimulatedRegistry.GetDigest(image, isLatest: true);

    /// <summary>Repairs the damage that faults have left on a node.</summary>
    /// <exception cref="ArgumentException">There is no such node. The message lists the valid names.</exception>
    public void RepairNode(string node) => server.Cluster.Faults.RepairNode(node);

    /// <summary>Runs <c>pveum user add</c>, <c>role add</c>, <c>user token add</c> and <c>acl modify</c> commands as root.</summary>
    /// <returns>The last token that they created, as USER@REALM!ID=SECRET; null if they created none.</returns>
    /// <exception cref="ArgumentException">A command is not supported, or Proxmox would refuse it.</exception>
    public string? RunPveum(string commands) => Pveum.Run(server.Context.Access, commands);

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref wakeListener, null) is { } listener)
        {
            await listener.DisposeAsync();
        }

        if (Nut is not null)
        {
            await Nut.DisposeAsync();
        }

        if (BackupServer is not null)
        {
            await BackupServer.DisposeAsync();
        }

        await server.DisposeAsync();
    }
}
