using Jarvis.Monitoring.Problems;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Architecture.Manual;

/// <summary>Compares the generated pages with the code. <c>make gen</c> rewrites them.</summary>
[Collection<ApiDocumentFixture>]
public sealed class GeneratedPageTests(ApiDocumentFixture api)
{
    private const string FaultsIntroduction = """
        # Simulator faults

        These faults can be injected into the [simulator](testing.md#the-simulator). Ending a fault does not undo its effects: a crashed guest
        stays stopped, a failed disk stays failed, and a filled storage stays full. `POST /mend` repairs a node's disks, pools, certificates and
        services. `node-off` ends with a Wake-on-LAN packet or API call.

        A guest is named by its VMID, several nodes with commas, a token as `user@realm!name`, and the cluster as `cluster`. Unknown kinds,
        targets and parameters are rejected with a list of valid values.

        Generated from `src/Simulator/Faults/fault-kinds.tsv` by `make gen`. Do not edit.

        """;

    [Fact]
    public void Alerts() => Matches("reference/alerts.md", MonitoringPages.RenderAlerts());

    [Fact]
    public void Commands() => Matches("reference/commands.md", CommandsPage.Render());

    [Fact]
    public void Health_checks() => Matches("reference/health-checks.md", MonitoringPages.RenderHealthChecks());

    [Fact]
    public void Limits() => Matches("reference/limits.md", LimitsPage.Render());

    [Fact]
    public void Metrics() => Matches("reference/metrics.md", MetricsPage.Render(api.Services));

    [Fact]
    public void Routes() => Matches("reference/routes.md", new RoutesPage(api).Render());

    [Fact]
    public void Runbooks() =>
        Matches("reference/runbooks.md", MonitoringPages.RenderRunbooks(api.Services.GetServices<Runbook>()));

    [Fact]
    public void Simulator_faults() =>
        Matches(
            "development/simulator-faults.md",
            FaultsIntroduction
                + Markdown.Table(
                    "Kind | Target | Parameters (default) | Effect",
                    from row in Repository.Table("src/Simulator/Faults/fault-kinds.tsv")
                    select new[] { $"`{row[0]}`", row[1], row[3], row[4] }
                )
        );

    private static void Matches(string page, string text) => Golden.Matches(Repository.FullPath($"docs/{page}"), text);
}
