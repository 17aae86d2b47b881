using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>The cluster that the user is viewing, and optionally one of its guests, nodes or storages.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Vmid">The guest, if neither a node nor a storage is given.</param>
/// <param name="Node">The node. With <paramref name="Storage"/>, the node whose storage is meant.</param>
/// <param name="Storage">The storage's name.</param>
public sealed record ChatContext(string Cluster, int? Vmid = null, string? Node = null, string? Storage = null);

/// <summary>
/// A <see cref="ChatContext"/> that was found in the live cluster state. It holds no text from the client.
/// </summary>
internal sealed record PageContext(string Cluster, Mention? Subject)
{
    public static Result<PageContext, ApiError> Resolve(ChatContext context, IEnumerable<ClusterView> clusters)
    {
        if (context is { Vmid: not null, Node: not null })
        {
            return Reject("The context must name either a guest or a node, not both.");
        }

        if (context is { Vmid: not null, Storage: not null })
        {
            return Reject("The context must name either a guest or a storage, not both.");
        }

        if (clusters.FirstOrDefault(c => c.Key == context.Cluster) is not { } view)
        {
            return Reject("The cluster in the context was not found. Remove the context and try again.");
        }

        if (context.Vmid is { } vmid)
        {
            return view.Guests.FirstOrDefault(g => g.Vmid == vmid && !g.Missing) is { } guest
                ? new PageContext(view.Key, new(0, 0, true, view.Key, Guest: guest))
                : Reject($"The guest in the context was not found in {view.Key}. Remove the context and try again.");
        }

        if (context.Storage is not null)
        {
            var storage = view.Storages.FirstOrDefault(s =>
                !s.Missing && s.Name == context.Storage && (s.Shared || context.Node is null || s.Node == context.Node)
            );
            return storage is null
                ? Reject($"The storage in the context was not found in {view.Key}. Remove the context and try again.")
                : new PageContext(view.Key, new(0, 0, true, view.Key, Storage: storage));
        }

        if (context.Node is { } name)
        {
            return view.Nodes.FirstOrDefault(n => n.Name == name) is { } node
                ? new PageContext(view.Key, new(0, 0, true, view.Key, Node: node))
                : Reject($"The node in the context was not found in {view.Key}. Remove the context and try again.");
        }

        return new PageContext(view.Key, null);
    }

    /// <summary>
    /// Makes the page's guest or node the referent of "it". A resource that the user has named since opening the page
    /// takes precedence. A page that was left or removed is no longer the referent.
    /// </summary>
    public static DialogueContext Apply(PageContext? page, DialogueContext context)
    {
        var subject = page?.Subject;
        if (subject is null)
        {
            return context with
            {
                Target = IsSameResource(context.Target, context.PageSubject) ? null : context.Target,
                PageSubject = null,
            };
        }

        if (IsSameResource(subject, context.Target))
        {
            return context with { Target = subject, PageSubject = subject };
        }

        if (context.Target is not null && IsSameResource(subject, context.PageSubject))
        {
            return context;
        }

        return context with
        {
            Target = subject,
            OtherTargets = [],
            PreviousTarget = context.Target ?? context.PreviousTarget,
            PageSubject = subject,
        };
    }

    /// <summary>Describes the page to a model, with the same referent that the intent parser uses.</summary>
    public string Describe(DialogueContext context)
    {
        const string Header = "# Current page (from the server)\nThe operator is viewing";
        if (Subject is null)
        {
            return $"{Header} the cluster with key {Cluster}. Use it unless they name another cluster.";
        }

        var resource = Subject.Guest is { } guest
            ? string.Create(CultureInfo.InvariantCulture, $"guest {guest.Vmid} ({guest.Name}) on node {guest.Node}")
            : $"{(Subject.Node is null ? "storage" : "node")} {Subject.Called}";
        var reference = IsSameResource(Subject, context.Target)
            ? "\"It\" and \"this\" refer to that resource, unless their message names another."
            : "The conversation has moved on to another resource since they opened this page.";
        return $"{Header} {resource} in the cluster with key {Cluster}. {reference}";
    }

    private static bool IsSameResource(Mention? first, Mention? second) =>
        first is not null
        && second is not null
        && first.Cluster == second.Cluster
        && first.Guest?.Vmid == second.Guest?.Vmid
        && first.Node?.Name == second.Node?.Name
        && (first.Guest is not null || first.Storage?.Id == second.Storage?.Id);

    private static Result<PageContext, ApiError> Reject(string reason) => new ApiError(400, "CHAT_CONTEXT", reason);
}
