using System.Runtime.CompilerServices;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>The parser and the capability index with the real embedding model, for tests that need no server.</summary>
internal static class MatchLab
{
    private static readonly Lazy<Task<CapabilityMatcher>> Matcher = new(CreateAsync);

    public static Caller.Model Admin { get; } = new() { User = "admin", Role = Role.Admin };

    /// <summary>Interprets the last message about the demo cluster after the others, which are separated by <c>&gt;&gt;</c>.</summary>
    public static async Task<Intent> ResolveAsync(string conversation, Caller? caller = null)
    {
        var (context, intent) = (DialogueContext.Empty, (Intent)new Intent.Unrecognized());
        foreach (var text in conversation.Split(" >> "))
        {
            context = context with { Message = text };
            intent = await ResolveAsync(new Utterance(text, DemoLab.Clusters), context, caller);
            context = context.AfterAnswer(intent);
        }

        return intent;
    }

    public static async Task<Intent> ResolveAsync(Utterance message, DialogueContext context, Caller? caller = null)
    {
        var matcher = await Matcher.Value;
        var intent = matcher.EditPlan(message, context) ?? IntentParser.Parse(message, context, Lab.Now, Lab.HomeNames);
        var parsed = new ParsedMessage(message, intent, context, Lab.HomeNames);
        parsed = parsed with { Intent = matcher.ResolveRead(parsed, caller ?? Admin) };
        return matcher.Resolve(parsed, caller ?? Admin);
    }

    /// <summary>Returns the lookup for a message about the three-node lab.</summary>
    public static async Task<Intent.ToolCalls> ResolveReadAsync(string message) =>
        Assert.IsType<Intent.ToolCalls>(
            await ResolveAsync(new Utterance(message, Lab.Clusters), DialogueContext.Empty)
        );

    // No tool runs, so the tool classes need no dependencies.
    private static async Task<CapabilityMatcher> CreateAsync()
    {
        var catalog = ToolCatalogue.Of(ToolDiscovery.ToolClasses.Select(RuntimeHelpers.GetUninitializedObject));
        var model = new EmbeddingModel(
            TestEncoderModel.Folder,
            new FakeTimeProvider(),
            NullLogger<EmbeddingModel>.Instance
        );
        var cacheFolder = Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, "match-lab"));
        var cache = new EmbeddingCache(model, new(cacheFolder.FullName), NullLogger<EmbeddingCache>.Instance);
        var index = new CapabilityIndex(
            () => new(CapabilitySource.Read(catalog, ManualReader.ReadAll())),
            model,
            cache
        );
        await index.PrepareAsync(CancellationToken.None);
        return new(index, new([]), catalog, new FakeTimeProvider(Lab.Now));
    }
}
