using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Describes the kernel's notices for users. A notice's own text has tool names and the names of API keys.</summary>
internal static class NoticeDescriber
{
    private const int MaxActorLength = 100;

    /// <param name="notice">Any notice but a new approval request.</param>
    /// <param name="forOperators">Adds the name of an API key, and the error of a run, which can contain one.</param>
    public static string Describe(Notice notice, bool forOperators)
    {
        if (notice.Approval is { } approval)
        {
            var decision = approval.State is ApprovalState.Denied ? "denied" : "approved";
            return $"{approval.DecidedBy} {decision} the request {Quote(approval.Tool)}.";
        }

        if (notice is { Kind: NoticeKind.RunEnded, Tool: { } endedTool, Run: { } ended })
        {
            var summary = ended.DescribeEnd(Quote(endedTool));
            return forOperators && ended.Detail is not null ? $"{summary} {ended.Detail}" : summary;
        }

        if (notice.Actor is null)
        {
            return notice.Text;
        }

        var subject = ActorNames.Describe(PlainText.Shown(notice.Actor, MaxActorLength), notice.Person, forOperators);
        return notice switch
        {
            { Tool: { } tool, Run: { State: RunState.Running } run } =>
                $"{subject} is running {Quote(tool)} on {run.Targets} without an audit record.",
            { Tool: { } tool, Run: { } run } =>
                $"{subject} ran {Quote(tool)} on {run.Targets}. It ended as {run.State}, but could not be recorded.",
            { RequestsPerMinute: { } limit } =>
                $"{subject} exceeded the limit of {limit} approval requests per minute. Further requests were refused. Check the audit log.",
            { IsKeyRevoked: true } => $"{subject} was revoked, so its approval request was withdrawn.",
            _ => $"{subject} withdrew the approval request.",
        };
    }

    private static string Quote(string tool) => $"“{ApprovalDescriber.GetTitle(tool)}”";
}
