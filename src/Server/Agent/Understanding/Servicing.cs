using System.Text.Json.Nodes;
using Jarvis.Server.Cluster;

namespace Jarvis.Server.Agent.Understanding;

/// <summary>What is wanted of the software of one node or container: its packages upgraded or looked for, a service restarted.</summary>
internal static class Servicing
{
    private static readonly string[] Software = ["updates", "upgrades", "patches", "packages"];

    /// <summary>A word beside these may be a package, a version or a condition, which only a model can weigh.</summary>
    private static readonly string[] Plain =
        [.. Software, "upgrade", "update", "patch", "install", "apply", "refresh", "run", "restart", "apt", "package", "list", "lists", "index", "pending", "available", "latest", "service", "daemon", "node", "host", "container", "ct", "lxc", "go", "ahead", "want", "like", "need"];

    /// <summary>Null when it is about something else, or is a question.</summary>
    /// <param name="said">Without its names.</param>
    /// <param name="mentions">What it is about.</param>
    /// <param name="clusters">What there is.</param>
    public static Understood.Calls? Of(Said said, IReadOnlyList<Mention> mentions, IReadOnlyList<ClusterView> clusters)
    {
        if (mentions is not [{ Or: [] } of] || of is { Node: null, Guest: not { Type: GuestType.Container } }) return null;
        var and = said.Find("and restart");
        var reboots = and > 0 && said.Words.Skip(and + 2).Where(w => w is not ("it" or "is" or "to")).ToList() is ["if", "needed" or "needs" or "necessary" or "required"];
        if (reboots) said = said.Part(0, and);
        var unit = said.Words.FirstOrDefault(Vocabulary.IsService);
        if (said.Has("not", "never", "without") || said.Words.Any(w => w is not ("" or Said.Name) && w != unit && !Vocabulary.Common(w) && !Plain.Contains(w))) return null;
        var tool = unit is not null ? said.Has("restart") ? "restart_service" : null
            : said.Has("restart") ? null
            : said.Has("refresh") && said.Has([.. Software, "package", "apt"]) || said.HasPhrase("apt update", "update the package list", "update the package lists") ? "refresh_updates"
            : said.Has("upgrade", "update", "patch") && !said.Has("list", "lists", "index") || said.Has("install", "apply", "run") && said.Has(Software) ? of.Guest is null ? "upgrade_node" : "upgrade_container" : null;
        if (tool is null || of.Guest is not null && tool is not "upgrade_container" || reboots && tool is not "upgrade_node") return null;
        var wish = Wishes.Of(Vocabulary.WithAllDeeds(said)).Wish;
        if (wish is Wish.Question) return null;
        var arguments = of.Guest is null ? new JsonObject { ["node"] = of.Node!.Name } : Deeds.GuestArguments(of, clusters);
        if (unit is not null) arguments["service"] = unit;
        if (reboots) arguments["reboot_if_needed"] = true;
        if (clusters.Count > 1) arguments["cluster"] = of.Cluster;
        return new([new(tool, arguments)], Topic.Deed, wish is Wish.Request && of.Exact && !said.Respelled) { About = of, Deed = Deed.Change };
    }
}
