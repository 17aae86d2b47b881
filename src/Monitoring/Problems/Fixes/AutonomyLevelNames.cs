using Jarvis.Operations.Planning;

namespace Jarvis.Monitoring.Problems;

internal static class AutonomyLevelNames
{
    /// <summary>Returns the name that the level has under "Automatic fixes" in the dashboard.</summary>
    public static string GetName(this AutonomyLevel level) =>
        level switch
        {
            AutonomyLevel.Watch => "Record only",
            AutonomyLevel.Alert => "Notify",
            AutonomyLevel.Propose => "Ask first",
            AutonomyLevel.Act => "Fix and notify",
            _ => "Fix and report daily",
        };
}
