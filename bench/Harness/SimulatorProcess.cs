using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;

namespace Jarvis.Bench.Harness;

/// <summary>The simulator in a separate process, with a client for its admin API.</summary>
internal sealed class SimulatorProcess : IAsyncDisposable
{
    private const string Token = "root@pam!bench=7f0c1a52-6a0e-4a7c-9d6e-1f2b3c4d5e6f";

    /// <summary>Creating 50,000 guests can take more than a minute on a busy machine.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan OfflineNodeTimeout = TimeSpan.FromSeconds(5);
    private readonly ChildProcess _child;
    private readonly HttpClient _admin;
    private readonly HttpClient _api;
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("jarvis-bench-");

    private SimulatorProcess(ChildProcess childProcess, JsonNode ready)
    {
        _child = childProcess;
        PveumToken = ready["pveumToken"]?.GetValue<string>();
        Endpoints = [.. ready["endpoints"]!.AsArray().Select(e => e!.GetValue<string>())];
        Fingerprints = [.. ready["fingerprints"]!.AsObject().Select(f => f.Value!.GetValue<string>()).Distinct()];
        // The simulator closes a connection after five idle seconds, and a request with a body is not retried.
        _admin = new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromSeconds(1) })
        {
            BaseAddress = new(ready["admin"]!.GetValue<string>().TrimEnd('/') + "/"),
            Timeout = RequestTimeout,
        };
        _api = new(
            new SocketsHttpHandler
            {
                SslOptions =
                {
                    RemoteCertificateValidationCallback = (_, leaf, _, _) => leaf is not null && IsPinned(leaf),
                },
            }
        )
        {
            Timeout = RequestTimeout,
        };
        _api.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", "PVEAPIToken=" + Token);
        TokenFile = Path.Combine(_folder.FullName, "token");
        File.WriteAllText(TokenFile, Token);
        File.SetUnixFileMode(TokenFile, UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    public IReadOnlyList<string> Endpoints { get; }

    public IReadOnlyList<string> Fingerprints { get; }

    public string TokenFile { get; }

    /// <summary>The token that the commands of <c>--pveum</c> created.</summary>
    public string? PveumToken { get; }

    public static Task<SimulatorProcess> StartFleetAsync(
        Rig rig,
        int nodes,
        int guests,
        CancellationToken cancellationToken
    ) =>
        StartAsync(
            rig,
            ["--scenario", "fleet", "--nodes", $"{nodes}", "--guests", $"{guests}", "--single-endpoint"],
            cancellationToken
        );

    public static async Task<SimulatorProcess> StartAsync(
        Rig rig,
        IEnumerable<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var childProcess = ChildProcess.Start(
            rig.Simulator,
            ["--seed", $"{rig.Seed}", .. arguments, "--listen", "127.0.0.1:0", "--admin-port", "0", "--token", Token],
            new Dictionary<string, string>()
        );
        try
        {
            var line = await childProcess.FirstLine.WaitAsync(StartTimeout, cancellationToken);
            return new(childProcess, JsonNode.Parse(line)!);
        }
        catch
        {
            Console.Error.WriteLine(childProcess.Tail(20));
            await childProcess.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the request counts by path since the last reset. The empty path has the total.</summary>
    public async Task<IReadOnlyDictionary<string, long>> GetRequestCountsAsync(CancellationToken cancellationToken)
    {
        var counts = await _admin.GetFromJsonAsync<JsonObject>("requests", cancellationToken) ?? [];
        var byPath = counts["byPath"]?.AsObject() ?? [];
        return byPath
            .ToDictionary(p => p.Key, p => p.Value!.GetValue<long>())
            .Append(new("", counts["total"]!.GetValue<long>()))
            .ToDictionary();
    }

    public async Task ResetRequestsAsync(CancellationToken cancellationToken) =>
        (await _admin.DeleteAsync("requests", cancellationToken)).EnsureSuccessStatusCode();

    public async Task<string> InjectFaultAsync(
        string kind,
        string? target,
        JsonObject? parameters,
        CancellationToken cancellationToken
    )
    {
        var fault = new JsonObject { ["kind"] = kind };
        if (target is not null)
        {
            fault["target"] = target;
        }

        if (parameters is not null)
        {
            fault["params"] = parameters;
        }

        using var response = await _admin.PostAsJsonAsync("faults", fault, cancellationToken);
        var body = await response.Content.ReadAsStringAsync(cancellationToken);
        if (!response.IsSuccessStatusCode)
        {
            throw new InvalidOperationException($"The simulator refused {kind} on {target}: {body}");
        }

        return JsonNode.Parse(body)!["id"]!.ToString();
    }

    /// <summary>Ends a fault. Succeeds if the fault has already ended by itself, as a reboot does.</summary>
    public async Task EndFaultAsync(string id, CancellationToken cancellationToken)
    {
        using var response = await _admin.DeleteAsync("faults/" + id, cancellationToken);
        if (response.StatusCode != HttpStatusCode.NotFound)
        {
            response.EnsureSuccessStatusCode();
        }
    }

    /// <summary>Calls the Proxmox API as an independent client and returns the response's data.</summary>
    public async Task<JsonNode> CallApiAsync(HttpMethod method, string path, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(method, Endpoints[0] + "/api2/json" + path);
        using var response = await _api.SendAsync(request, cancellationToken);
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JsonObject>(cancellationToken))!["data"]!;
    }

    public async Task AdvanceAsync(TimeSpan duration, CancellationToken cancellationToken) =>
        (
            await _admin.PostAsJsonAsync("time", new { advance = duration.TotalSeconds }, cancellationToken)
        ).EnsureSuccessStatusCode();

    /// <summary>
    /// Returns one line per resource in the format of <see cref="HubState.Rows"/>. Nodes and guests come from the
    /// simulator's internal state, storages from the API.
    /// </summary>
    public async Task<IReadOnlySet<string>> RowsAsync(CancellationToken cancellationToken)
    {
        var simulatorState = await _admin.GetFromJsonAsync<JsonObject>("state", cancellationToken);
        var nodes = simulatorState!["state"]!["nodes"]!
            .AsObject()
            .ToDictionary(n => n.Key, n => n.Value!["power"]!.ToString() == "On");
        return nodes
            .Select(n => $"node {n.Key} {(n.Value ? "online" : "offline")}")
            .Concat(simulatorState["state"]!["guests"]!.AsObject().Select(g => FormatGuestRow(g.Key, g.Value!, nodes)))
            .Concat(await GetStorageRowsAsync(cancellationToken))
            .ToHashSet();
    }

    public async ValueTask DisposeAsync()
    {
        _admin.Dispose();
        _api.Dispose();
        await _child.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private bool IsPinned(X509Certificate leaf) =>
        Fingerprints.Any(f =>
            f.Replace(":", "", StringComparison.Ordinal)
                .Equals(leaf.GetCertHashString(HashAlgorithmName.SHA256), StringComparison.OrdinalIgnoreCase)
        );

    private static string FormatGuestRow(string vmid, JsonNode guest, Dictionary<string, bool> nodes)
    {
        var node = guest["node"]!.ToString();
        var status =
            !nodes[node] ? "unknown"
            : guest["status"]!.ToString() == "stopped" ? "stopped"
            : "running";
        return $"guest {vmid} {guest["config"]!["name"] ?? guest["config"]!["hostname"]} on {node} {status}";
    }

    private async Task<IEnumerable<string>> GetStorageRowsAsync(CancellationToken cancellationToken)
    {
        foreach (var endpoint in Endpoints)
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            timeout.CancelAfter(OfflineNodeTimeout);
            try
            {
                var response = await _api.GetFromJsonAsync<JsonObject>(
                    endpoint + "/api2/json/cluster/resources?type=storage",
                    timeout.Token
                );
                // A shared storage has one row per node. It is available if any node reaches it.
                return from row in response!["data"]!.AsArray()
                    group row["status"]!.ToString() by row["shared"]?.ToString() == "1"
                        ? row["storage"]!.ToString()
                        : $"{row["node"]}/{row["storage"]}" into rows
                    select $"storage {rows.Key} {(rows.Contains("available") ? "available" : rows.First())}";
            }
            catch (Exception e)
                when (e is HttpRequestException or OperationCanceledException
                    && !cancellationToken.IsCancellationRequested
                )
            {
                // This node is down; try the next.
            }
        }

        return [];
    }
}
