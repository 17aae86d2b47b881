using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>The tool that reads UPSes.</summary>
[RequiresIntegration(Integration.Ups)]
internal sealed class UpsTools(IUpsStatusSource source, UpsPoller poller, UpsHistoryService history, TimeProvider time)
{
    private const int MaxHistoryPoints = 24;
    private const int MaxPowerCuts = 10;
    private const int MaxListedNames = 9;

    [Tool(Tier.Green)]
    [Description(
        "UPS status from NUT: mains power or battery, charge, runtime, load, watts and recent power cuts. "
            + "The state noContact means unknown."
    )]
    [Examples(
        "UPS status",
        "are we running on battery",
        "how long will the UPS battery last",
        "what is the battery charge of the UPS",
        "was there a power cut last night",
        "when was the last power outage",
        "how much load is on the UPS",
        "does the UPS need a new battery",
        "is the UPS ok",
        "did the power go out",
        "how long could we run without mains power",
        "how many watts does the rack draw",
        "how much power is the lab drawing",
        "what is the power consumption of the rack",
        "did we lose power",
        "was there a blackout"
    )]
    [Headline("{items.summary:sentence}", "No UPS is connected.")]
    [ShowWarning("items.status.error")]
    [ShowTable(
        "items",
        "UPS: status.name | State: status.state | Charge: status.chargePercent | Runtime: status.runtimeSeconds",
        "Load: status.loadPercent | Power: [{?status.wattsEstimated}about ]{status.watts}",
        "Last power cut: powerCuts(first).startedAt | Lasted: lastPowerCutSeconds",
        "Notes: [{?!powerCuts}no power cut recorded][{?powerCuts(first)(!endedAt)}the power cut has not ended]"
    )]
    public async Task<Rows<UpsReport>> GetUpsStatusAsync(
        [MaxLength(64), Description("key or name; default: all")] string? ups = null,
        [Range(1, UpsHistoryService.MaxHours), Description("also return this many hours of history")] int? hours = null,
        CancellationToken cancellationToken = default
    )
    {
        await source.LoadAsync(cancellationToken);
        if (source.All.Any(status => status.State is UpsState.Unknown))
        {
            await poller.PollAsync(cancellationToken);
        }

        List<UpsReport> reports = [];
        List<UnreadSource> unread = [];
        var from = time.GetUtcNow().AddHours(-(hours ?? UpsHistoryService.MaxHours));
        foreach (var status in Select(ups))
        {
            var powerCuts = await history.ListPowerCutsAsync(status, from, cancellationToken);
            var report = new UpsReport(UpsText.Summarize(status), status, [.. powerCuts.Take(MaxPowerCuts)], null);
            if (status.Error is { } error)
            {
                unread.Add(new(status.Name, error));
            }

            try
            {
                report = hours is { } span
                    ? report with
                    {
                        History = ToSamples(await history.ReadAsync(status, span, MaxHistoryPoints, cancellationToken)),
                    }
                    : report;
            }
            catch (HistoryUnavailableException e)
            {
                unread.Add(new($"history of {status.Name}", e.Message));
            }

            reports.Add(report);
        }

        return new(reports, 0, unread);
    }

    private static List<UpsSample> ToSamples(UpsHistory series) =>
        [
            .. series
                .Times.Select(
                    (at, i) =>
                        new UpsSample(
                            at,
                            series.ChargePercent[i],
                            series.RuntimeSeconds[i],
                            series.LoadPercent[i],
                            series.Watts[i]
                        )
                )
                .Where(sample => sample != new UpsSample(sample.At, null, null, null, null)),
        ];

    private IReadOnlyList<UpsStatus> Select(string? keyOrName)
    {
        var all = source.All;
        if (all.Count == 0)
        {
            throw new ReadFailedException("No UPS is connected. An administrator can add one in Settings → UPS.");
        }

        if (string.IsNullOrWhiteSpace(keyOrName))
        {
            return all;
        }

        var match = all.FirstOrDefault(status =>
            status.Key == keyOrName || status.Name.Equals(keyOrName.Trim(), StringComparison.OrdinalIgnoreCase)
        );
        var names = NameList.Format([.. all.Select(status => status.Name)], MaxListedNames);
        return match is null
            ? throw new ReadFailedException($"There is no such UPS. Jarvis monitors {names}.")
            : [match];
    }
}

/// <summary>A UPS with its power cuts, newest first. The history is null unless it was requested.</summary>
public sealed record UpsReport(
    string Summary,
    UpsStatus Status,
    IReadOnlyList<PowerCut> PowerCuts,
    IReadOnlyList<UpsSample>? History
)
{
    /// <summary>The duration of the newest power cut. Null if it has not ended.</summary>
    [Unit(UnitKind.Seconds)]
    public double? LastPowerCutSeconds =>
        PowerCuts is [var cut, ..] ? (cut.EndedAt - cut.StartedAt)?.TotalSeconds : null;
}

/// <summary>The averages around a point in time.</summary>
public sealed record UpsSample(
    DateTimeOffset At,
    [Unit(UnitKind.Percent)] double? ChargePercent,
    [Unit(UnitKind.Seconds)] double? RuntimeSeconds,
    [Unit(UnitKind.Percent)] double? LoadPercent,
    [Unit(UnitKind.Watts)] double? Watts
);
