namespace Jarvis.Platform.Core;

/// <summary>
/// The path of every dashboard page that the server links to. <c>make gen</c> writes an example of each to
/// <c>web/tests/support/serverLinks.gen.tsv</c>, which a web test checks against the router.
/// </summary>
/// <remarks>A null cluster selects the page for all clusters.</remarks>
internal static class DashboardLinks
{
    public const string Overview = "/";
    public const string Problems = "/problems";
    public const string WeeklyReport = "/report";
    public const string LabRecord = "/lab";
    public const string SmartHome = "/home";
    public const string Cameras = "/cameras";
    public const string CameraEvents = "/cameras/seen";
    public const string MonitoringSettings = "/settings/monitoring";
    public const string NotificationSettings = "/settings/notifications";
    public const string SshSettings = "/settings/ssh";
    public const string StandingRequests = "/automation/requests";
    public const string OAuthConsent = "/oauth/authorize";

    /// <summary>The page also finds a problem by the ID of one of its alerts, and looks up its cluster.</summary>
    public static string Problem(string id) => $"{Problems}/{Uri.EscapeDataString(id)}";

    public static string Approval(string id) => $"/approvals/{Uri.EscapeDataString(id)}";

    public static string Job(string id) => $"/jobs/{Uri.EscapeDataString(id)}";

    public static string Conversation(string id) => $"/chat/{Uri.EscapeDataString(id)}";

    public static string Camera(string name) => $"{Cameras}/{Uri.EscapeDataString(name)}";

    /// <summary>The form of a tool. The query string fills in its arguments.</summary>
    public static string Tool(string name) => $"/tools/{Uri.EscapeDataString(name)}";

    public static string Manual(string page) => $"/manual/{Uri.EscapeDataString(page)}";

    public static string Setup(string token) => $"/setup#{token}";

    public static string Activity(string? cluster) => InCluster(cluster, "/activity");

    public static string ScheduleRuns(string? cluster) => InCluster(cluster, "/automation/runs");

    public static string GuestUpdates(string? cluster) => InCluster(cluster, "/updates/history");

    public static string RollingUpdates(string? cluster) => InCluster(cluster, "/updates/history");

    public static string Power(string? cluster) => InCluster(cluster, "/power");

    public static string RestoreDrills(string? cluster) => InCluster(cluster, "/backups/drills");

    public static string HostBackups(string? cluster) => InCluster(cluster, "/backups/hosts");

    public static string GuestChanges(string key, int vmid) => InCluster(key, $"/guest/{vmid}/changes");

    /// <summary>Opens the dialog that deletes a guest.</summary>
    public static string DeleteGuest(string key, int vmid) => InCluster(key, $"/guest/{vmid}/delete");

    private static string InCluster(string? cluster, string path) =>
        string.IsNullOrEmpty(cluster) ? path : $"/c/{Uri.EscapeDataString(cluster)}{path}";
}
