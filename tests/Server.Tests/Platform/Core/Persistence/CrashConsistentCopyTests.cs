using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>A failover, or a restore of a storage snapshot, starts the server on files that were never closed.</summary>
[WithWorkers(WorkerGroups.AllButMonitor)]
public sealed class CrashConsistentCopyTests
{
    private const string Password = "an operator's password";
    private const string WriteEvent = "test.write";
    private const int MinRounds = 3;
    private const int MaxRounds = 200;
    private const int WalHeaderLength = 32;
    private const int TornFrameLength = 1000;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_server_restarts_from_a_copy_taken_during_writes_and_does_not_repeat_an_interrupted_action()
    {
        using var copy = new TestFolder();
        await using var rig = await ToolRig.StartAsync();
        var original = rig.Cluster;
        var data = original.Server.Services.GetRequiredService<DataFolder>().Path;
        await PolicyTests.SetAsync(rig, policy => policy["protected"] = PolicyTests.GuestRules("104"));
        var earlierTasks = await ReadGuestTasksAsync(rig);

        // The clock does not advance from here until after the restart, so the action cannot finish.
        var runId = await StartGuestAsync(original);
        var upid = await WaitForUpidAsync(data, runId);
        var committed = await CopyDuringWritesAsync(original, data, copy.Path);

        var clusterSettings = original
            .Server.Services.GetRequiredService<IConfiguration>()
            .GetSection("Clusters")
            .AsEnumerable()
            .Where(setting => setting.Value is not null)
            .Select(setting => (setting.Key, setting.Value!));
        await using var restarted = await TestServer.StartAsync(
            [.. clusterSettings],
            copy.Path,
            time: original.Server.Time
        );

        // Accounts, and the session from before the crash
        var bearer = original.Signed.Access;
        using var signIn = await restarted.LoginAsync($"operator{committed}", Password);
        Assert.Equal(HttpStatusCode.OK, signIn.StatusCode);

        // The interrupted action is neither a success nor a failure yet.
        var run = await GetAsync($"/api/tools/runs/{runId}");
        Assert.Equal("unknown", run.GetProperty("outcome").GetString());
        Assert.Equal(upid, run.GetProperty("upid").GetString());

        // Policy
        var cluster = restarted.Services.GetRequiredService<LiveClusters>().Only!;
        await original.WaitForViewAsync(cluster, view => view.Header.ObservedAt is not null);
        var restoredPolicy = (await GetAsync("/api/policy")).GetProperty("policy");
        Assert.InRange(restoredPolicy.GetProperty("writesPerHour").GetInt32(), committed, MaxRounds);
        using var refusal = await restarted.SendAsync(
            HttpMethod.Post,
            "/api/tools/execute",
            JsonElement.Parse("""{"tool":"stop_vm","args":{"guest":104},"confirmed":true}"""),
            bearer
        );
        var refusalBody = await refusal.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.Equal("DENY_PROTECTED", refusalBody.GetProperty("code").GetString());

        // The task's result becomes the action's result, and there is no second task.
        restarted.Time.Advance(TimeSpan.FromMinutes(1));
        while (run.GetProperty("outcome").GetString() == "unknown")
        {
            await PauseAsync();
            await restarted.Services.GetRequiredService<SafetyKernel>().ReconcileAsync(Cancellation);
            run = await GetAsync($"/api/tools/runs/{runId}");
        }

        Assert.Equal("completed", run.GetProperty("outcome").GetString());
        Assert.Equal(upid, Assert.Single((await ReadGuestTasksAsync(rig)).Except(earlierTasks)));

        // Both hash chains have every committed row, and continue across the restart.
        var events = restarted.Services.GetRequiredService<EventLog>();
        await events.AppendAsync(CreateEvent("After the restart"), Cancellation);
        var written = await events.ReadAsync(new() { Type = WriteEvent, Limit = MaxRounds }, Cancellation);
        Assert.Contains(written.Items, row => row.Event.Summary == $"Round {committed}");
        var eventChain = await GetAsync("/api/events/verify");
        Assert.True(eventChain.GetProperty("ok").GetBoolean(), eventChain.ToString());
        var auditChain = await GetAsync("/api/audit/verify");
        Assert.True(auditChain.GetProperty("whole").GetBoolean(), auditChain.ToString());
        Assert.True(auditChain.GetProperty("rows").GetInt64() > committed, auditChain.ToString());

        async Task<JsonElement> GetAsync(string path)
        {
            using var response = await restarted.SendAsync(HttpMethod.Get, path, bearer);
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            return await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        }
    }

    /// <summary>Returns the number of the last round of writes that was acknowledged before the copy began.</summary>
    private static async Task<int> CopyDuringWritesAsync(ClusterRig rig, string source, string target)
    {
        var policy = JsonNode.Parse((await rig.RequestAsync("/api/policy")).GetProperty("policy").GetRawText())!;
        var committed = 0;
        while (committed < MinRounds)
        {
            await WriteRoundAsync(rig, policy, ++committed);
        }

        var copying = Task.Run(() => CopyAsCrashed(source, target), Cancellation);
        var round = committed;
        do
        {
            await WriteRoundAsync(rig, policy, ++round);
        } while (!copying.IsCompleted && round < MaxRounds - 1);

        await copying;
        return committed;
    }

    /// <summary>Writes to jarvis.db, events.db and safety.db.</summary>
    private static async Task WriteRoundAsync(ClusterRig rig, JsonNode policy, int round)
    {
        await rig.Server.AddAccountAsync($"operator{round}", AccountRole.Operator, Password);
        await rig
            .Server.Services.GetRequiredService<EventLog>()
            .AppendAsync(CreateEvent($"Round {round}"), Cancellation);
        policy["writesPerHour"] = round;
        using var response = await rig.RequestAsync(HttpMethod.Put, "/api/policy", policy);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    /// <summary>
    /// Copies files without an atomic snapshot. A write-ahead log that is read while its database file does not change is
    /// a state that a crash could leave, so the copy is retried if a checkpoint overlaps it. Each log also gets a partly
    /// written frame at its end.
    /// </summary>
    private static void CopyAsCrashed(string source, string target)
    {
        List<(string File, byte[] Bytes)> before;
        List<(string File, byte[] Bytes)> logs;
        do
        {
            Cancellation.ThrowIfCancellationRequested();
            before = [.. TestFolder.Read(source).Where(file => !IsLog(file.File))];
            logs = [.. TestFolder.Read(source).Where(file => IsLog(file.File))];
        } while (!IsUnchanged(source, before));

        foreach (var database in (string[])["jarvis.db", "events.db", "safety.db"])
        {
            Assert.Contains(logs, log => Path.GetFileName(log.File) == $"{database}-wal" && log.Bytes.Length > 0);
        }

        foreach (var (file, bytes) in before.Concat(logs))
        {
            var path = Path.Combine(target, Path.GetRelativePath(source, file));
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllBytes(path, bytes);
            if (file.EndsWith("-wal", StringComparison.Ordinal) && bytes.Length > WalHeaderLength + TornFrameLength)
            {
                File.AppendAllBytes(path, bytes.AsSpan(WalHeaderLength, TornFrameLength));
            }
        }
    }

    private static bool IsLog(string file) =>
        file.EndsWith("-wal", StringComparison.Ordinal) || file.EndsWith("-shm", StringComparison.Ordinal);

    private static bool IsUnchanged(string folder, List<(string File, byte[] Bytes)> before)
    {
        var after = TestFolder.Read(folder).Where(file => !IsLog(file.File)).ToList();
        return after.Count == before.Count
            && after.TrueForAll(now =>
                before.Exists(earlier => earlier.File == now.File && earlier.Bytes.AsSpan().SequenceEqual(now.Bytes))
            );
    }

    private static async Task<string> StartGuestAsync(ClusterRig rig)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/tools/execute")
        {
            Content = JsonContent.Create(JsonElement.Parse("""{"tool":"start_vm","args":{"guest":105}}""")),
        };
        request.Headers.Authorization = new("Bearer", rig.Signed.Access);
        request.Headers.Add("Prefer", "respond-async");
        using var response = await rig.Server.Http.SendAsync(request, Cancellation);
        var run = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        Assert.Equal("running", run.GetProperty("outcome").GetString());
        return run.GetProperty("auditId").GetString()!;
    }

    /// <summary>The API does not show the task of a running action, so this reads the database.</summary>
    private static async Task<string> WaitForUpidAsync(string data, string runId)
    {
        await using var connection = new SqliteConnection(
            $"Data Source={Path.Combine(data, "safety.db")};Mode=ReadOnly;Pooling=False"
        );
        await connection.OpenAsync(Cancellation);
        await using var command = connection.CreateCommand();
        command.CommandText = "SELECT upid FROM runs WHERE audit = $id";
        command.Parameters.AddWithValue("$id", runId);
        while (true)
        {
            if (await command.ExecuteScalarAsync(Cancellation) is string upid)
            {
                return upid;
            }

            await PauseAsync();
        }
    }

    private static async Task<List<string?>> ReadGuestTasksAsync(ToolRig rig) =>
        [
            .. (await rig.GetFromProxmoxAsync("/cluster/tasks"))
                .EnumerateArray()
                .Select(task => task.GetProperty("upid").GetString())
                .Where(upid => upid!.Contains("start:105:", StringComparison.Ordinal)),
        ];

    private static NewEvent CreateEvent(string summary) =>
        new()
        {
            Type = WriteEvent,
            Severity = Severity.Info,
            Source = Source.User,
            Summary = summary,
        };

    private static Task PauseAsync() => Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, Cancellation);
}
