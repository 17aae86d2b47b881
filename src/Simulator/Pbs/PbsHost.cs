using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Simulator.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Jarvis.Simulator.Pbs;

/// <summary>A simulated Proxmox Backup Server with the datastores <c>main</c> and <c>offsite</c>, over HTTPS.</summary>
public sealed class PbsHost : IAsyncDisposable
{
    private const string TokenId = "jarvis@pbs!jarvis";
    private const long SnapshotSize = 8L << 30;
    private readonly WebApplication app;
    private readonly X509Certificate2 certificate;
    private readonly VirtualPbs pbs;
    private volatile bool asleep;
    private volatile ProxyError? proxyError;
    private int requestCount;

    private PbsHost(PbsHostOptions options, TimeProvider clock)
    {
        pbs = new(options, clock);
        certificate = CreateCertificate(clock.GetUtcNow());
        var secret = Guid.NewGuid().ToString();
        Token = $"{TokenId}:{secret}";
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder
            .WebHost.UseKestrelCore()
            .UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
            {
                kestrel.AddServerHeader = false;
                kestrel.Listen(options.Listen, listen =>
                {
                    listen.Protocols = HttpProtocols.Http1;
                    listen.UseHttps(certificate);
                });
            });
        app = builder.Build();
        var api = new SimulatedPbsApi(pbs, options.Version, TokenId, secret);
        app.Run(http =>
        {
            if (asleep)
            {
                http.Abort();
                return Task.CompletedTask;
            }

            if (proxyError is { } error && http.Request.Path.Value!.Contains(error.Path, StringComparison.Ordinal))
            {
                http.Response.StatusCode = error.Status;
                return http.Response.WriteAsync("<html><body><h1>No server</h1></body></html>", http.RequestAborted);
            }

            Interlocked.Increment(ref requestCount);
            return api.ServeAsync(http);
        });
    }

    public Uri Address => new(app.Urls.Single());

    /// <summary>SHA-256 of the self-signed certificate as AA:BB:…</summary>
    public string Fingerprint => NodeCertificates.Fingerprint(certificate);

    /// <summary>The only API token, as USER@REALM!NAME:SECRET.</summary>
    public string Token { get; }

    public int RequestCount => Volatile.Read(ref requestCount);

    /// <summary>While true, the server drops every request and the attached storages are offline.</summary>
    public bool Asleep
    {
        get => asleep;
        set
        {
            using var scope = pbs.Enter();
            asleep = value;
            UpdateStorages();
        }
    }

    /// <exception cref="IOException">The port is in use.</exception>
    public static async Task<PbsHost> StartAsync(
        PbsHostOptions options,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        var host = new PbsHost(options, clock);
        try
        {
            await host.app.StartAsync(cancellationToken);
            return host;
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    /// <summary>Points a cluster's storage at a namespace, which from then on holds the storage's backups.</summary>
    /// <exception cref="ArgumentException">The cluster has no such storage of type pbs.</exception>
    public void Attach(SimulatorHost cluster, string storage = "pbs", string datastore = "main", string ns = "")
    {
        using var scope = pbs.Enter();
        using var clusterScope = cluster.Cluster.Enter();
        if (!cluster.Cluster.Storages.TryGetValue(storage, out var target) || target.Type != "pbs")
        {
            throw new ArgumentException($"the cluster has no storage '{storage}' of type pbs", nameof(storage));
        }

        var settings = new Dictionary<string, string>(target.Settings)
        {
            ["server"] = Address.Host,
            ["port"] = Address.Port.ToString(CultureInfo.InvariantCulture),
            ["fingerprint"] = Fingerprint,
            ["datastore"] = datastore,
        };
        if (ns.Length > 0)
        {
            settings["namespace"] = ns;
        }

        target.Settings = settings;
        var store = GetDatastore(datastore);
        store.AddNamespace(ns);
        store.Attached.Add(new(ns, cluster.Cluster, target));
    }

    /// <summary>Adds a snapshot that no cluster lists. The verification state is ok, failed or null.</summary>
    public void AddSnapshot(
        string datastore,
        string ns,
        string type,
        string id,
        DateTimeOffset time,
        string? verification = null
    )
    {
        using var scope = pbs.Enter();
        GetDatastore(datastore).Add(ns, type, id, time, SnapshotSize, verification);
    }

    public int CountSnapshots(string datastore)
    {
        using var scope = pbs.Enter();
        pbs.Advance();
        return GetDatastore(datastore).GetSnapshots().Count;
    }

    /// <summary>Marks the newest snapshot of a group as damaged. Verify jobs fail from then on.</summary>
    /// <exception cref="ArgumentException">The group has no snapshot.</exception>
    public void Corrupt(string datastore, string ns, string type, string id)
    {
        using var scope = pbs.Enter();
        var newest = GetDatastore(datastore)
            .GetSnapshots()
            .Where(s => s.Namespace == ns && s.Type == type && s.Id == id)
            .MaxBy(s => s.Volume.Created)
            ?? throw new ArgumentException($"{type}/{id} has no snapshot", nameof(id));
        newest.Volume.Verification = "failed";
    }

    /// <summary>Makes a datastore unavailable with this error. Null repairs it.</summary>
    public void SetDatastoreError(string datastore, string? error)
    {
        using var scope = pbs.Enter();
        GetDatastore(datastore).Error = error;
    }

    /// <summary>Makes a datastore's file system fail, which also fails the list of all datastores' usage.</summary>
    public void SetFileSystemError(string datastore, string? error)
    {
        using var scope = pbs.Enter();
        GetDatastore(datastore).FileSystemError = error;
    }

    /// <summary>Sets the maintenance mode read-only or offline. Null ends it.</summary>
    public void SetMaintenance(string datastore, string? mode, string? message = null)
    {
        using var scope = pbs.Enter();
        var store = GetDatastore(datastore);
        (store.MaintenanceMode, store.MaintenanceMessage) = (mode, message);
        UpdateStorages();
    }

    /// <summary>Makes a datastore removable, and mounts or unmounts it.</summary>
    public void SetMounted(string datastore, bool isMounted)
    {
        using var scope = pbs.Enter();
        GetDatastore(datastore).IsMounted = isMounted;
        UpdateStorages();
    }

    /// <summary>Moves a datastore to S3. Its sizes and the forecast are then those of its local cache.</summary>
    public void UseS3(string datastore, DateTimeOffset cacheFullAt)
    {
        using var scope = pbs.Enter();
        var store = GetDatastore(datastore);
        (store.IsOnS3, store.FullAt) = (true, cacheFullAt);
    }

    /// <summary>Makes every run of a job fail. The ID of a garbage collection is its datastore. Null repairs the job.</summary>
    /// <exception cref="ArgumentException">There is no such job.</exception>
    public void SetJobError(string id, string? error)
    {
        using var scope = pbs.Enter();
        var job = pbs.Jobs.Find(j => j.Id == id) ?? throw new ArgumentException($"no job '{id}'", nameof(id));
        job.Error = error;
    }

    /// <summary>Adds a sync job without a schedule that pushes to a remote and removes vanished snapshots there.</summary>
    public void AddPushJob(string id, string datastore, string remote)
    {
        using var scope = pbs.Enter();
        pbs.Jobs.Add(new(VirtualPbsJob.Sync, id, GetDatastore(datastore)) { PushRemote = remote });
    }

    /// <summary>Answers like a failing reverse proxy to the requests whose path contains the text. Null ends that.</summary>
    public void SetProxyError(int? status, string path = "") =>
        proxyError = status is { } code ? new(code, path) : null;

    /// <summary>Stops starting scheduled jobs, so that they become overdue.</summary>
    public void StopScheduler()
    {
        using var scope = pbs.Enter();
        pbs.Advance();
        pbs.IsSchedulerStopped = true;
    }

    /// <summary>Replaces the token's privileges on an ACL path and below it.</summary>
    public void SetPrivileges(string path, params string[] privileges)
    {
        using var scope = pbs.Enter();
        pbs.Acl[path] = privileges;
    }

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync(new CancellationToken(canceled: true));
        await app.DisposeAsync();
        certificate.Dispose();
    }

    private static X509Certificate2 CreateCertificate(DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new CertificateRequest(
            "O=Proxmox Backup Server, CN=pbs.lan",
            key,
            HashAlgorithmName.SHA256
        ).CreateSelfSigned(now.AddDays(-1), now.AddYears(10));
    }

    private void UpdateStorages()
    {
        foreach (var store in pbs.Datastores)
        {
            var isOffline = asleep || store.GetOpenError() is not null;
            foreach (var (_, cluster, storage) in store.Attached)
            {
                cluster.Read(_ => isOffline ? storage.OfflineOn.Add("*") : storage.OfflineOn.Remove("*"));
            }
        }
    }

    private VirtualDatastore GetDatastore(string name) =>
        pbs.Datastores.FirstOrDefault(store => store.Name == name)
        ?? throw new ArgumentException($"no datastore '{name}'; valid names: main and offsite", nameof(name));

    private sealed record ProxyError(int Status, string Path);
}
