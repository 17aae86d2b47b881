using System.Text.Json.Nodes;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>What is wanted of the software of one node or container: its packages upgraded or looked for, a service restarted.</summary>
internal static class Servicing
{
    private static readonly string[] Software = ["updates", "upgrades", "patches", "packages"];

    /// <summary>Any other word may be a package, an exception, a condition or a second deed, which only a model can weigh.</summary>
    private static readonly string[] Plain =
    [
        .. Software,
        "",
        Said.Name,
        .. "upgrade update patch install apply refresh run restart apt package list lists index pending available latest service daemon node host container ct lxc".Split(
            ' '
        ),
        .. "i you can could would will have want like need to the its all on of in for".Split(' '),
    ];

    /// <summary>Null when it is about something else, or is a question.</summary>
    /// <param name="whole">Without its names.</param>
    /// <param name="mentions">What it is about.</param>
    /// <param name="clusters">What there is.</param>
    public static Understood.Calls? Of(Said whole, IReadOnlyList<Mention> mentions, IReadOnlyList<ClusterView> clusters)
    {
        if (mentions is not [{ Or: [] } of] || of is { Node: null, Guest: not { Type: GuestType.Container } })
        {
            return null;
        }

        var and = whole.Find("and restart");
        var reboots =
            and > 0
            && whole.Words.Skip(and + 2).Where(w => w is not ("it" or "is" or "to")).ToList()
                is ["if", "needed" or "needs" or "necessary" or "required"];
        var said = reboots ? whole.As([.. whole.Words.Take(and)]) : whole;
        var unit =
            said.Words.SkipWhile(w => w is not "restart").Skip(1).FirstOrDefault(w => w is not ("the" or "service"))
                is { } next
            && Vocabulary.IsService(next)
                ? next
                : null;
        if (
            !said.Words.All(w => w == unit || Plain.Contains(w))
            || ToolOf(said, unit, of) is not { } tool
            || reboots && tool is not "upgrade_node"
        )
        {
            return null;
        }

        var wish = Wishes
            .Of(Vocabulary.WithAllDeeds(said.As([.. said.Words.Select(w => w is "refresh" ? "update" : w)])))
            .Wish;
        if (wish is Wish.Question)
        {
            return null;
        }

        var arguments = of.Guest is null
            ? new JsonObject { ["node"] = of.Node!.Name }
            : Deeds.GuestArguments(of, clusters);
        if (unit is not null)
        {
            arguments["service"] = unit;
        }

        if (reboots)
        {
            arguments["reboot_if_needed"] = true;
        }

        if (clusters.Count > 1)
        {
            arguments["cluster"] = of.Cluster;
        }

        return new([new(tool, arguments)], Topic.Deed, wish is Wish.Request && of.Exact && !whole.Respelled)
        {
            About = of,
            Deed = Deed.Change,
        };
    }

    // Of two things that are asked for, neither is done in the place of both.
    private static string? ToolOf(Said said, string? unit, Mention of)
    {
        var looks =
            said.Has("refresh") && said.Has([.. Software, "package", "apt"])
            || said.HasPhrase("apt update")
            || said.Has("update") && said.Has("list", "lists", "index");
        var upgrades =
            said.Has("upgrade", "patch")
            || said.Has("install", "apply") && said.Has(Software)
            || !looks && (said.Has("update") || said.Has("run") && said.Has(Software));
        return (said.Has("restart"), looks, upgrades, of.Guest) switch
        {
            (true, false, false, null) when unit is not null => "restart_service",
            (false, true, false, null) => "refresh_updates",
            (false, false, true, var guest) => guest is null ? "upgrade_node" : "upgrade_container",
            _ => null,
        };
    }
}
