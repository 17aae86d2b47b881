using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Evaluation;

/// <summary>Adds faults and reads the cluster state through the simulator's admin API.</summary>
internal sealed partial class SimulatorAdminClient(Uri? address, OutboundTransport transport) : IDisposable
{
    /// <summary>High availability needs a few minutes to react to a failed node.</summary>
    private const int QuietMinutes = 5;

    private const int MaxResponseBytes = 64 * 1024 * 1024;
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(100);

    private readonly HttpClient _http = new HttpClient(
        new ResponseLimitHandler(transport, RequestTimeout, MaxResponseBytes)
        {
            InnerHandler = transport.Configure(new() { UseProxy = false }),
        }
    )
    {
        BaseAddress = address,
    }.WithoutTimeout();

    /// <param name="fault">See <see cref="ModelScenario.Faults"/>.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task AddFaultAsync(string fault, CancellationToken cancellationToken)
    {
        var body = ScenarioFault.Parse(fault);
        using var response = await _http.PostAsJsonAsync("/faults", body, cancellationToken);
        if (!response.IsSuccessStatusCode)
        {
            var reason = await response.Content.ReadAsStringAsync(cancellationToken);
            throw new EvaluationException($"the simulator refused the fault '{fault}': {reason}");
        }
    }

    public async Task<IReadOnlyList<string>> GetRunningTasksAsync(CancellationToken cancellationToken) =>
        GetRunningTasks(await ReadStateAsync(cancellationToken));

    /// <summary>Skips ahead until the cluster stops changing, and returns its state in a form that can be compared.</summary>
    public async Task<JsonObject> SettleAsync(Action<TimeSpan> advanceClock, CancellationToken cancellationToken)
    {
        JsonObject state = [];
        var quietMinutes = 0;
        while (quietMinutes < QuietMinutes)
        {
            advanceClock(TimeSpan.FromMinutes(1));
            var previous = state;
            state = await ReadStateAsync(cancellationToken);
            var isQuiet = GetRunningTasks(state).Count == 0 && !StateComparer.FindDifferences(previous, state).Any();
            quietMinutes = isQuiet ? quietMinutes + 1 : 0;
        }

        return state;
    }

    public void Dispose() => _http.Dispose();

    private static List<string> GetRunningTasks(JsonObject state) =>
        [
            .. state["tasks"]!
                .AsArray()
                .Select(task => $"{task}")
                .Where(task => task.EndsWith(" running", StringComparison.Ordinal)),
        ];

    private async Task<JsonObject> ReadStateAsync(CancellationToken cancellationToken)
    {
        var json = await _http.GetStringAsync("/state", cancellationToken);
        return JsonNode.Parse(VolatileText.Replace(json, ""))!["state"]!.AsObject();
    }

    /// <summary>The generated names of safety snapshots, and the failure counters of replication jobs.</summary>
    [GeneratedRegex("(?<=jarvis-)[a-z0-9-]+| fails [0-9]+")]
    private static partial Regex VolatileText { get; }
}
