namespace Jarvis.Integrations.Clusters;

/// <summary>Names the callers of the safety gate for users.</summary>
internal static class ActorNames
{
    /// <summary>The runbook name under which Jarvis deletes expired restore points, which fixes no problem.</summary>
    public const string RestorePointExpiry = "restore-point-expiry";

    /// <summary>Returns the subject of a sentence, such as "admin" or "A schedule of admin".</summary>
    /// <param name="actor">The gate's name of the caller, such as <c>model:admin</c>.</param>
    /// <param name="user">The user on whose behalf the caller acted.</param>
    /// <param name="showKeyName">False for viewers, who do not see the names of API keys.</param>
    /// <param name="isApproved">Whether a user approved the action. Such a fix was not automatic.</param>
    public static string Describe(string actor, string? user, bool showKeyName, bool isApproved = false)
    {
        var owner = user is null ? "" : $" of {user}";
        return actor.Split(':', 2) switch
        {
            ["person", var name] => name,
            ["model", var name] => $"The assistant, on behalf of {name},",
            ["key", var key] => showKeyName ? $"The API key “{key}”{owner}" : $"An API key{owner}",
            ["mcp", var key] => showKeyName ? $"The MCP client “{key}”{owner}" : $"An MCP client{owner}",
            ["schedule", _] => $"A schedule{owner}",
            ["power-plan", _] => "The power plan",
            ["runbook", var name] when name.StartsWith($"{RestorePointExpiry}:", StringComparison.Ordinal) => "Jarvis",
            ["runbook", _] => isApproved ? "An approved fix" : "An automatic fix",
            _ => user ?? "Jarvis",
        };
    }

    /// <summary>Like <see cref="Describe"/>, for a table cell.</summary>
    public static string GetLabel(string actor, string? user, bool showKeyName) =>
        Describe(actor, user, showKeyName).TrimEnd(',');
}
