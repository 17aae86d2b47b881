using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Power;

/// <summary>Records the readings of each UPS in the metric history, and reads its power cuts from the alerts.</summary>
internal sealed class UpsHistoryService(MetricHistory history, AlertStore alerts, TimeProvider time)
{
    /// <summary>The retention of the metric history.</summary>
    [Limit("History of a UPS")]
    public const int MaxHours = 90 * 24;

    private const int MaxAlerts = 500;
    private const string Charge = "charge";
    private const string Runtime = "runtime";
    private const string Load = "load";
    private const string Watts = "watts";

    public void Record(UpsStatus status, DateTimeOffset at) =>
        history.Record(
            new(
                GetHistoryKey(status.Key),
                at,
                [
                    GaugeHistory.CreatePoint(Charge, status.ChargePercent),
                    GaugeHistory.CreatePoint(Runtime, status.RuntimeSeconds),
                    GaugeHistory.CreatePoint(Load, status.LoadPercent),
                    GaugeHistory.CreatePoint(Watts, status.Watts),
                ]
            )
        );

    public void Delete(string key) => history.DeleteCluster(GetHistoryKey(key));

    /// <exception cref="HistoryUnavailableException">The history cannot be read.</exception>
    public async Task<UpsHistory> ReadAsync(
        UpsStatus ups,
        int hours,
        int maxPoints,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var from = now.AddHours(-hours);
        var charge = await ReadSeriesAsync(Charge);
        var runtime = await ReadSeriesAsync(Runtime);
        var load = await ReadSeriesAsync(Load);
        var watts = await ReadSeriesAsync(Watts);
        var powerCuts = await ListPowerCutsAsync(ups, from, cancellationToken);
        return new(charge.Times, charge.Values, runtime.Values, load.Values, watts.Values, powerCuts);

        Task<GaugeSeries> ReadSeriesAsync(string target) =>
            history.ReadGaugeAsync(GetHistoryKey(ups.Key), target, (from, now), maxPoints, cancellationToken);
    }

    /// <summary>Returns the power cuts that had not ended before <paramref name="from"/>, newest first.</summary>
    public async Task<IReadOnlyList<PowerCut>> ListPowerCutsAsync(
        UpsStatus ups,
        DateTimeOffset from,
        CancellationToken cancellationToken
    )
    {
        var recent = await alerts.Entries.ListAsync(Alert.UpsCluster, null, null, MaxAlerts, cancellationToken);
        return
        [
            .. recent
                .Where(alert => alert.Kind is UpsAlertKinds.OnBattery && alert.Target == ups.Target)
                .Where(alert => alert.ClearedAt is null || alert.ClearedAt >= from)
                .OrderByDescending(alert => alert.RaisedAt)
                .Select(alert => new PowerCut(alert.RaisedAt, alert.ClearedAt)),
        ];
    }

    /// <summary>Each UPS takes the place of a cluster, so that its history can be deleted on its own.</summary>
    private static string GetHistoryKey(string key) => $"{Alert.UpsCluster}/{key}";
}
