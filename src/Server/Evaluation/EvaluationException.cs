namespace Jarvis.Server.Evaluation;

/// <summary>The evaluation cannot start or continue. The message is for the user.</summary>
internal sealed class EvaluationException(string message) : Exception(message);
