namespace Jarvis.Safety;

/// <summary>The texts of a run or a job that was stopped. A host builds them again to show an actor by its name.</summary>
public static class StopText
{
    public static string DescribeCancellation(string actor) => $"{actor} cancelled it";

    public static string DescribeFailedRun(string reason) => $"The action did not complete: {reason}.";

    /// <summary>For a run that can have had an effect.</summary>
    public static string DescribeUnknownRun(string reason) => $"The action was stopped while running: {reason}.";

    public static string DescribeJob(string reason) => $"It was stopped because {reason}.";
}
