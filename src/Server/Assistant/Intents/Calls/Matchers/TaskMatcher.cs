using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches questions about Proxmox tasks.</summary>
internal sealed class TaskMatcher(QueryContext context)
{
    public Intent.ToolCalls? MatchTaskLog() =>
        context
            .Input.Text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .FirstOrDefault(w => w.StartsWith("UPID:", StringComparison.OrdinalIgnoreCase))
            is { } upid
            ? QueryContext.BuildRead(
                "get_task_log",
                Topic.TaskLog,
                null,
                new() { ["upid"] = upid.TrimEnd('?', '.', '!', ',', '"') }
            )
            : null;

    // "Is the migration done?", "is the backup still running?"
    public Intent.ToolCalls? MatchTaskProgress()
    {
        if (
            context.Input.HasAny("migration", "migrations", "restore", "clone", "backup", "backups")
            && context.Input.StartsWithAny("is", "are", "has", "did", "any")
            && (
                context.Input.HasAny("finished", "finish", "progress", "underway")
                || context.Input.HasPhrase("still running", "still going", "done yet")
                || context.Input.HasAny("migration", "migrations")
            )
            && !context.Input.HasAny("failed", "fail", "errors", "night")
        )
        {
            return QueryContext.BuildRead(
                "get_recent_tasks",
                Topic.Tasks,
                context.Guest,
                context.Guest is { } guest ? context.ArgumentsForGuest(guest) : []
            );
        }

        return null;
    }

    public Intent.ToolCalls? MatchTasks()
    {
        var failed =
            context.Input.HasAny("failed", "fail", "failing", "error", "errors", "failures")
            || context.Input.HasPhrase("go wrong", "went wrong", "gone wrong");
        if (
            !context.Input.HasAny("task", "tasks", "job", "jobs")
            && !(
                failed
                && context.Input.HasPhrase(
                    "what failed",
                    "anything failed",
                    "did anything fail",
                    "has anything failed",
                    "what has failed"
                )
            )
        )
        {
            return null;
        }

        var arguments = CreateSubjectArguments();
        if (failed)
        {
            arguments["errors_only"] = true;
        }

        if (QuantityParser.ParseNumberBefore(context.Input, "tasks", "jobs") is { } limit)
        {
            arguments["limit"] = limit;
        }

        return QueryContext.BuildRead(
            "get_recent_tasks",
            failed ? Topic.FailedTasks : Topic.Tasks,
            context.Guest ?? context.Node,
            arguments
        );
    }

    private JsonObject CreateSubjectArguments()
    {
        if (context.Guest is { } guest)
        {
            return context.ArgumentsForGuest(guest);
        }

        return context.Node is { } node ? context.ArgumentsForNode(node) : [];
    }
}
