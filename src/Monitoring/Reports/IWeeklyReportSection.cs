using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Reports;

/// <summary>A part of the weekly report that another feature provides. Register it as a singleton.</summary>
internal interface IWeeklyReportSection
{
    /// <summary>Returns the report with this section's figures for the period.</summary>
    Task<WeeklyClusterReport> AddToAsync(
        WeeklyClusterReport report,
        LiveCluster cluster,
        ReportPeriod period,
        CancellationToken cancellationToken
    );
}
