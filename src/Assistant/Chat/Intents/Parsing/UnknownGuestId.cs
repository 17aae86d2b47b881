namespace Jarvis.Assistant.Chat;

/// <summary>Finds a number that a message uses as a guest's ID although no guest has it, as in "update 99999".</summary>
internal static class UnknownGuestId
{
    /// <summary>Returns null if there is none. The positions are the <c>guest-id-position</c> section of the lexicon.</summary>
    public static string? Find(Utterance message)
    {
        if (!message.Tokenized.Words.Any(IsNumber))
        {
            return null;
        }

        var tokens = Token.Split(message, message.NamedResources);
        var ids =
            from index in message.Lexicon.Mark(tokens, "guest-id-position").Order()
            where IsNumber(tokens[index].Text)
            where !Vocabulary.IsUnit(tokens.ElementAtOrDefault(index + 1)?.Text ?? "")
            select tokens[index].Text;
        return ids.FirstOrDefault();
    }

    private static bool IsNumber(string word) => word.Length > 0 && word.All(char.IsAsciiDigit);
}
