namespace Jarvis.Assistant.Chat;

/// <summary>Writes out a shorthand as the request that it stands for, so that it is parsed and checked like any other.</summary>
internal static class MessageRewriter
{
    public static Utterance Apply(Utterance message, DialogueContext context) =>
        ProxmoxCommand.Translate(message)
        ?? RowReference.Resolve(message, context)
        ?? AmbiguousName.ApplyClusterAnswer(message, context);
}
