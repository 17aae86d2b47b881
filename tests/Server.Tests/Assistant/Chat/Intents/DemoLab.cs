using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The names of the demo cluster as a snapshot, for parser tests that need no server.</summary>
internal static class DemoLab
{
    public static IReadOnlyList<ClusterView> Clusters { get; } = [Read()];

    /// <summary>Interprets the last message after the others, which are separated by <c>&gt;&gt;</c>.</summary>
    public static Intent Resolve(string conversation, Func<string, Utterance>? create = null)
    {
        var (context, intent) = (DialogueContext.Empty, (Intent)new Intent.Unrecognized());
        foreach (var text in conversation.Split(" >> "))
        {
            var message = MessageRewriter.Apply(create?.Invoke(text) ?? new(text, Clusters), context);
            intent = IntentParser.Parse(message, context, Lab.Now, Lab.HomeNames);
            context = context.AfterAnswer(intent);
        }

        return intent;
    }

    /// <summary>
    /// Formats the calls as text: <c>~</c> marks an offer, <c>?</c> a clarifying question, and <c>-</c> an unrecognized
    /// message.
    /// </summary>
    public static string Describe(Intent intent) =>
        intent switch
        {
            Intent.ToolCalls calls => (calls is { Action: not null, IsExact: false } ? "~ " : "")
                + Describe(calls.Requests),
            Intent.DirectReply => "?",
            Intent.Unrecognized => "-",
            _ => intent.GetType().Name.ToLowerInvariant(),
        };

    private static string Describe(IReadOnlyList<ToolCallRequest> calls) =>
        string.Join(
            "; ",
            calls.Select(c =>
                string.Join(' ', c.Arguments.Select(a => a.Value!.ToJsonString().Replace("\"", "")).Prepend(c.Tool))
            )
        );

    private static ClusterView Read()
    {
        using var stream = typeof(DemoLab).Assembly.GetManifestResourceStream("homelab.json")!;
        using var document = JsonDocument.Parse(stream);
        var (root, lab) = (document.RootElement, Lab.Clusters[0]);
        var nodes = root.ReadRows("nodes").Select(n => n.ReadString("name")!).ToList();
        return lab with
        {
            Key = "homelab",
            Header = lab.Header with { Name = "homelab" },
            Nodes = [.. nodes.Select(name => lab.Nodes[0] with { Name = name })],
            Guests =
            [
                .. root.ReadRows("guests")
                    .Select(g => new GuestView
                    {
                        Vmid = (int)g.ReadNumber("id")!.Value,
                        Name = g.ReadString("name")!,
                        Node = g.ReadString("node")!,
                        Type = g.ReadString("type") is "qemu" ? GuestType.Vm : GuestType.Container,
                        Status = g.ReadString("name")
                            is "windows-11"
                                or "minecraft"
                                or "old-wordpress"
                                or "debian-13-cloud"
                            ? GuestStatus.Stopped
                            : GuestStatus.Running,
                        Tags = g.ReadString("tags")?.Split(';') ?? [],
                        Pool = g.ReadString("pool"),
                        MaxCpu = g.ReadNumber("cores"),
                        MaxMemory = (long?)g.ReadNumber("memoryMib") << 20,
                        Template = g.ReadBoolean("template") is true,
                    }),
            ],
            Storages =
            [
                .. root.ReadRows("storages")
                    .Select(s =>
                        lab.Storages[^1] with
                        {
                            Id = s.ReadString("id")!,
                            Name = s.ReadString("id")!,
                            Type = s.ReadString("type")!,
                            Content = s.ReadString("content")!.Split(','),
                        }
                    ),
            ],
        };
    }
}
