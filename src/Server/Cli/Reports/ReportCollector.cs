using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Server.Cli;

/// <summary>The redacted responses of one cluster.</summary>
/// <param name="Responses">One JSON object for each request, in ASCII.</param>
/// <param name="Errors">How many of the responses are errors.</param>
/// <param name="Omissions">What the limits excluded, in words.</param>
/// <param name="Failure">Why the cluster could not be read. Not redacted, so it must stay out of the file.</param>
internal sealed record ClusterReport(
    IReadOnlyList<string> Responses,
    int Errors,
    IReadOnlyList<string> Omissions,
    string? Failure
);

/// <summary>Sends the requests of a <see cref="ReportPlan"/>, one at a time, and redacts the responses.</summary>
internal static class ReportCollector
{
    [Limit("Time per cluster to collect a diagnostic report")]
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(5);

    public static async Task<ClusterReport> CollectAsync(
        ClusterOptions options,
        int maxBytes,
        TimeProvider clock,
        CancellationToken cancellationToken
    )
    {
        using var client = ClusterDiagnostics.CreateClient(options, ProxmoxTransport.Default, clock);
        List<JsonElement>? lastRows = null;
        var plan = new ReportPlan(() => lastRows);
        var redactor = new ResponseRedactor();
        List<string> responses = [];
        List<string> omissions = [];
        string? firstError = null;
        var errors = 0;
        var oversized = 0;
        var remainingBytes = maxBytes;
        var started = clock.GetTimestamp();
        foreach (var request in plan.GetRequests())
        {
            lastRows = null;
            if (clock.GetElapsedTime(started) > MaxDuration)
            {
                omissions.Add($"The remaining requests were skipped after {Durations.FormatMinutes(MaxDuration)}.");
                break;
            }

            // A malformed row names nothing that could be requested. The row itself is in the report.
            if (request.Segments.Any(segment => string.IsNullOrWhiteSpace(segment) || segment is "." or ".."))
            {
                continue;
            }

            var response = new JsonObject { ["path"] = redactor.RedactPath(request) };
            if (request.Query.Count > 0)
            {
                response["query"] = redactor.RedactQuery(request);
            }

            try
            {
                var data = await client.GetJsonAsync(
                    request.Template,
                    request.Segments,
                    request.Query,
                    cancellationToken
                );
                response["data"] = redactor.RedactData(request.Template, data);
                response["status"] = 200;
                lastRows = data.ValueKind is JsonValueKind.Array ? data.EnumerateArray().ToList() : [];
            }
            catch (ProxmoxException failure)
            {
                firstError ??= failure.Diagnostic;
                response["status"] = failure.Status;
                response["failure"] = failure.Kind.ToString();
                response["error"] = redactor.RedactMessage(failure.Reason ?? "");
            }
            catch (InvalidOperationException)
            {
                // System.Text.Json reports invalid UTF-8 only when a string is read.
                response["status"] = 200;
                response["failure"] = nameof(ProxmoxFailure.BadAnswer);
                response["error"] = "The response contains invalid UTF-8.";
            }

            var line = response.ToJsonString();
            var size = line.Length + ReportFile.Separator.Length;
            if (size > remainingBytes)
            {
                oversized++;
                continue;
            }

            remainingBytes -= size;
            errors += response.ContainsKey("failure") ? 1 : 0;
            responses.Add(line);
        }

        if (oversized > 0)
        {
            omissions.Add($"Responses that exceeded the size limit: {oversized}.");
        }

        if (plan.SkippedResources > 0)
        {
            omissions.Add(
                $"Nodes, storages, guests or disks that are listed without details: {plan.SkippedResources}."
            );
        }

        return new(
            responses,
            errors,
            omissions,
            plan.HasResources ? null : firstError ?? "The response to /cluster/resources is invalid."
        );
    }
}
