namespace Jarvis.Integrations.LanguageModels;

/// <summary>Lowercase words that occur in ordinary messages. An app with such a name gets no alias.</summary>
internal sealed record CommonWords(Lazy<IReadOnlySet<string>> Words);
