using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Tests.Integrations.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations;

/// <summary>Runs the server on a simulated cluster and calls its tools over REST.</summary>
internal sealed class ToolRig : IAsyncDisposable
{
    private static readonly TimeSpan ClockStep = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan FastClockStep = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CacheExpiry = TimeSpan.FromSeconds(65);
    private HttpClient? _proxmox;

    public required ClusterRig Cluster { get; init; }

    /// <summary>The index of the simulator that direct Proxmox requests go to.</summary>
    public int Simulator { get; init; }

    public static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <param name="workers">The workers to run in addition to the basic ones.</param>
    public static async Task<ToolRig> StartAsync(WorkerGroups workers = WorkerGroups.None) =>
        new() { Cluster = await ClusterRig.StartAsync([1], [], workers: workers) };

    /// <summary>Sends a raw request body while the fake clock advances.</summary>
    public async Task<(HttpStatusCode Status, JsonElement Answer)> SendAsync(
        string body,
        string? bearer = null,
        string path = "/api/tools/execute",
        string? idempotencyKey = null,
        HttpMethod? method = null,
        bool respondAsync = false
    )
    {
        using var request = new HttpRequestMessage(method ?? HttpMethod.Post, path)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
        };
        request.Headers.Authorization = new("Bearer", bearer ?? Cluster.Signed.Access);
        if (idempotencyKey is not null)
        {
            request.Headers.TryAddWithoutValidation("Idempotency-Key", idempotencyKey);
        }

        if (respondAsync)
        {
            request.Headers.TryAddWithoutValidation("Prefer", "respond-async");
        }

        using var answer = await WithClockAsync(Cluster.Server.Http.SendAsync(request, Cancellation));
        var text = await answer.Content.ReadAsStringAsync(Cancellation);
        return (answer.StatusCode, text.Length == 0 ? default : JsonElement.Parse(text));
    }

    public Task<(HttpStatusCode Status, JsonElement Answer)> CallAsync(
        string tool,
        object args,
        bool confirmed = false,
        string? bearer = null,
        bool dryRun = false,
        bool respondAsync = false
    ) =>
        SendAsync(
            JsonSerializer.Serialize(
                new
                {
                    tool,
                    args,
                    confirmed,
                    dryRun,
                }
            ),
            bearer,
            respondAsync: respondAsync
        );

    /// <summary>Calls a tool and waits for the run to succeed.</summary>
    public async Task<JsonElement> RunAsync(string tool, object args, bool confirmed = false, string? bearer = null)
    {
        var (status, answer) = await CallAsync(tool, args, confirmed, bearer, respondAsync: true);
        Assert.True(status is HttpStatusCode.OK, $"{tool}: {status} {answer}");
        return await WaitForSuccessAsync(answer, bearer);
    }

    public async Task<JsonElement> WaitForSuccessAsync(JsonElement answer, string? bearer = null)
    {
        // Only the simulator depends on the clock here, so it can advance faster.
        answer = await WaitForRunAsync(answer, FastClockStep, bearer);
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        AssertVerifiedAsDeclared(answer);
        return answer;
    }

    public void AssertVerifiedAsDeclared(JsonElement answer) =>
        ReadBackAssert.IsAsDeclared(Cluster.Server.Services.GetRequiredService<SafetyKernel>(), answer);

    /// <summary>Polls the run until it has any outcome, advancing the clock by one step per poll.</summary>
    public async Task<JsonElement> WaitForRunAsync(
        JsonElement answer,
        TimeSpan step,
        string? bearer = null,
        Func<Task>? beforeStep = null
    )
    {
        while (answer.GetProperty("outcome").GetString() == "running")
        {
            await (beforeStep?.Invoke() ?? Task.CompletedTask);
            await Cluster.Server.Time.StepAsync(step);
            using var response = await Cluster.RequestAsync(
                HttpMethod.Get,
                $"/api/tools/runs/{answer.GetProperty("auditId").GetString()}",
                bearer: bearer
            );
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            answer = await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation);
        }

        return answer;
    }

    /// <summary>Calls a tool and returns its result.</summary>
    public async Task<JsonElement> ReadAsync(string tool, object? args = null, string? bearer = null) =>
        (await RunAsync(tool, args ?? new { }, bearer: bearer)).GetProperty("result");

    /// <summary>Calls a tool that is expected to fail, and returns the error.</summary>
    public async Task<string> GetErrorAsync(string tool, object args)
    {
        var (status, answer) = await CallAsync(tool, args);
        Assert.True(
            (HttpStatusCode.OK, "failed") == (status, answer.GetProperty("outcome").GetString()),
            $"{tool}: {status} {answer}"
        );
        return answer.GetProperty("why").GetString()!;
    }

    /// <summary>
    /// Advances the clock by a minute, so that cached responses expire and the request budget refills.
    /// </summary>
    public Task AdvanceOneMinuteAsync()
    {
        var later = Cluster.Server.Time.GetUtcNow() + CacheExpiry;
        return Cluster.WaitForViewAsync(Cluster.Clusters.Only!, v => v.Header.ObservedAt >= later);
    }

    public Task<(HttpStatusCode Status, JsonElement Answer)> DecideAsync(
        JsonElement approval,
        object decision,
        string? bearer = null
    ) =>
        SendAsync(
            JsonSerializer.Serialize(decision),
            bearer,
            $"/api/approvals/{approval.GetProperty("id").GetString()}/decide"
        );

    /// <summary>Reads every guest directly from the simulator: node, status, config digest and snapshots.</summary>
    public async Task<Dictionary<int, string>> GetGuestStatesAsync()
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await ReadGuestStatesAsync();
            }
            catch (HttpRequestException e) when (e.StatusCode is HttpStatusCode.InternalServerError && attempt < 4)
            {
                // While the clock runs, a guest can migrate between listing it and reading it.
            }
        }
    }

    private async Task<Dictionary<int, string>> ReadGuestStatesAsync()
    {
        Dictionary<int, string> states = [];
        foreach (var row in (await GetFromProxmoxAsync("/cluster/resources?type=vm")).EnumerateArray())
        {
            var (vmid, kind, node) = (
                row.GetProperty("vmid").GetInt32(),
                row.GetProperty("type").GetString(),
                row.GetProperty("node").GetString()
            );
            var status = await GetFromProxmoxAsync($"/nodes/{node}/{kind}/{vmid}/status/current");
            var config = await GetFromProxmoxAsync($"/nodes/{node}/{kind}/{vmid}/config");
            var snapshots = (await GetFromProxmoxAsync($"/nodes/{node}/{kind}/{vmid}/snapshot"))
                .EnumerateArray()
                .Select(s => s.GetProperty("name").GetString());
            var qmp = status.TryGetProperty("qmpstatus", out var qmpStatus) ? qmpStatus.GetString() : "-";
            states[vmid] =
                $"{node} {status.GetProperty("status").GetString()} {qmp} {config.GetProperty("digest").GetString()} {string.Join(',', snapshots)}";
        }

        return states;
    }

    public async Task<JsonElement> GetFromProxmoxAsync(string path)
    {
        _proxmox ??= ClusterConnectionTesterTests.CreateAdminClient(Cluster.Simulators[Simulator]);
        return (
            await _proxmox.GetFromJsonAsync<JsonElement>(new Uri($"/api2/json{path}", UriKind.Relative), Cancellation)
        )
            .GetProperty("data")
            .Clone();
    }

    /// <summary>
    /// Changes a configuration directly in Proxmox. PUT applies it synchronously, whereas POST would start a task.
    /// </summary>
    public Task PutToProxmoxAsync(string path, params (string Name, string Value)[] form) =>
        SendToProxmoxAsync(HttpMethod.Put, path, form);

    /// <summary>Sends a request directly to Proxmox, bypassing Jarvis.</summary>
    public async Task SendToProxmoxAsync(HttpMethod method, string path, params (string Name, string Value)[] form)
    {
        _proxmox ??= ClusterConnectionTesterTests.CreateAdminClient(Cluster.Simulators[Simulator]);
        using var request = new HttpRequestMessage(method, new Uri($"/api2/json{path}", UriKind.Relative));
        if (form.Length > 0)
        {
            request.Content = new FormUrlEncodedContent(form.Select(f => KeyValuePair.Create(f.Name, f.Value)));
        }

        using var answer = await WithClockAsync(_proxmox.SendAsync(request, Cancellation));
        Assert.True(
            answer.IsSuccessStatusCode,
            $"{path}: {answer.StatusCode} {await answer.Content.ReadAsStringAsync(Cancellation)}"
        );
    }

    /// <summary>Posts directly to Proxmox, bypassing Jarvis, and returns the UPID of the task, if any.</summary>
    public async Task<string?> PostToProxmoxAsync(string path, params (string Name, string Value)[] form)
    {
        _proxmox ??= ClusterConnectionTesterTests.CreateAdminClient(Cluster.Simulators[Simulator]);
        using var answer = await WithClockAsync(
            _proxmox.PostAsync(
                new Uri($"/api2/json{path}", UriKind.Relative),
                new FormUrlEncodedContent(form.Select(f => KeyValuePair.Create(f.Name, f.Value))),
                Cancellation
            )
        );
        Assert.True(answer.IsSuccessStatusCode, $"{path}: {answer.ReasonPhrase}");
        return
            (await answer.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("data")
                is { ValueKind: JsonValueKind.String } data
            ? data.GetString()
            : null;
    }

    /// <summary>Returns the part and verdict of each audit row of a call, in order.</summary>
    public async Task<IReadOnlyList<string>> GetAuditRowsAsync(JsonElement answer) =>
        [
            .. (await Cluster.RequestAsync($"/api/audit/{answer.GetProperty("auditId").GetString()}"))
                .GetProperty("items")
                .EnumerateArray()
                .Select(r => $"{r.GetProperty("part").GetString()} {r.GetProperty("verdict").GetString()}"),
        ];

    /// <summary>
    /// Asserts that the call is denied, the cluster is unchanged, and one audit row records the verdict.
    /// </summary>
    public async Task AssertDeniedAsync(HttpStatusCode status, string code, string body, string? bearer = null)
    {
        var before = await GetGuestStatesAsync();
        var (actualStatus, answer) = await SendAsync(body, bearer);
        Assert.True(
            (status, code) == (actualStatus, answer.GetProperty("code").GetString()),
            $"{actualStatus} {answer}"
        );
        Assert.Equal(before, await GetGuestStatesAsync());
        Assert.Equal([$"whole {code}"], await GetAuditRowsAsync(answer));
    }

    /// <summary>Advances the clock by one step, and returns when the work that became due is done.</summary>
    public Task TickAsync() => Cluster.Server.Time.StepAsync(ClockStep);

    /// <summary>Awaits a task while advancing the fake clock that the server and the simulator share.</summary>
    public Task<T> WithClockAsync<T>(Task<T> task) => Cluster.Server.Time.RunUntilAsync(task, ClockStep);

    /// <summary>Awaits a task without a result while advancing the fake clock.</summary>
    public Task WithClockAsync(Task task, Func<string>? describe = null) =>
        Cluster.Server.Time.RunUntilAsync(task, ClockStep, describe);

    public async ValueTask DisposeAsync()
    {
        _proxmox?.Dispose();
        await Cluster.DisposeAsync();
    }
}
